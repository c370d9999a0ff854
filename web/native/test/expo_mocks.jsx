// Stands in for the modules of Expo that the adapters use.

/** The photo has 14 bytes, and then its position. */
export const files = { "file:///plan": "The plan", "file:///roses": "GIF89a\x04\0\x03\0\0\0\0;GPS 51N 12E" };
export const played = [];

export const Clipboard = { setStringAsync: jest.fn(async () => true) };

export const FileSystem = {
  File: class {
    constructor(uri) {
      Object.assign(this, { uri, size: files[uri]?.length ?? 0 });
    }

    bytes = async () => Uint8Array.from(Buffer.from(files[this.uri]));
    write = async (content, { encoding }) => void (files[this.uri] = Buffer.from(content, encoding).toString());
    delete = () => void delete files[this.uri];

    open() {
      const handle = { offset: 0, close: () => undefined };
      const readBytes = async length => (await this.bytes()).slice(handle.offset, handle.offset + length);
      return Object.assign(handle, { readBytes });
    }
  },
  Paths: { cache: { uri: "file:///cache/" } },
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
  createAudioPlayer: ({ uri }) => ({ addListener: nothing, play: () => played.push(files[uri]), release: nothing }),
  requestRecordingPermissionsAsync: async () => ({ granted: true }),
  setAudioModeAsync: async () => undefined,
  RecordingPresets: { HIGH_QUALITY: {} },
  AudioModule: {
    AudioRecorder: class {
      uri = "file:///voice";
      prepareToRecordAsync = nothing;
      record = nothing;
      stop = async () => void (files[this.uri] = "la la");
      release = nothing;
      getStatus = () => ({ metering: -12 });
    },
  },
};
