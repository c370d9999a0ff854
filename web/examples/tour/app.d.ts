// What the app around the tour provides.

declare const file: File;
declare function banner(text: string): void;
declare function notify(sender: string, text?: string): void;
declare function row(title: string, unread: number, last?: string): void;
declare function draw(messages: readonly import("parley-chat").Shown[]): void;
declare function bar(fraction: number): void;
declare function hint(text: string): void;
