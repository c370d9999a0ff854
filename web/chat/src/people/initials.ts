// What stands for a person or a room without a picture.

/** The same name always gets the same hue, from 0 to 359. */
export const hueFor = (name: string): number =>
  [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 997, 7) * 47 % 360;

export const initial = (title: string): string | undefined => [...title][0]?.toUpperCase();
