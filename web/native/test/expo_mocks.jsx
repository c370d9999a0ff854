// Stands in for the modules of Expo that the adapters use.

const files = { "file:///plan": "The plan", "file:///roses": "GIF89a", "file:///voice": "la la" };
export const played = [];

export const Clipboard = { setStringAsync: jest.fn(async () => true) };

export const FileSystem = {
  File: class {
    constructor(uri) {
      this.bytes = Uint8Array.from(Buffer.from(files[uri]));
      this.size = this.bytes.length;
    }

    open() {
      const handle = { offset: 0, close: () => undefined };
      return Object.assign(handle, { readBytes: length => this.bytes.slice(handle.offset, handle.offset + length) });
    }
  },
};

export const DocumentPicker = {
  getDocumentAsync: async () => ({ assets: [{ uri: "file:///plan", name: "plan.txt", mimeType: "text/plain" }] }),
};

export const ImagePicker = {
  launchImageLibraryAsync: async () =>
    ({ assets: [{ uri: "file:///roses", fileName: "roses.gif", mimeType: "image/gif", width: 4, height: 3 }] }),
  requestCameraPermissionsAsync: async () => ({ granted: false }),
};

const nothing = () => undefined;

export const Audio = {
  createAudioPlayer: ({ uri }) => ({ addListener: nothing, play: () => played.push(uri), release: nothing }),
  requestRecordingPermissionsAsync: async () => ({ granted: true }),
  setAudioModeAsync: nothing,
  RecordingPresets: { HIGH_QUALITY: {} },
  AudioModule: {
    AudioRecorder: class {
      uri = "file:///voice";
      prepareToRecordAsync = nothing;
      record = nothing;
      stop = nothing;
      release = nothing;
      getStatus = () => ({ metering: -12 });
    },
  },
};
