// The English texts that only the screens for React Native have.

export const enNative = {
  camera: "Camera",
  goBack: "Back",
  needsPermission: "Allow this in the settings of your phone.",
};
