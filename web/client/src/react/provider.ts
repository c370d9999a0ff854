import {
  createContext, createElement, useContext, useEffect, useMemo, useState, type ReactElement, type ReactNode,
} from "react";

import type { Chat, Login, Options } from "../index.js";
import { loginAt, openChat, stateOf } from "../internal.js";

/** The provider connects by itself, and closes its chat. A new `url`, `tokenUrl` or `user` signs in anew. */
export interface SignInProps extends Partial<Options> {
  chat?: undefined;
  url: string;
  /** The address at which the app's backend answers a POST with a token. It takes the place of `login`. */
  tokenUrl?: string;
  /** Stands for the children on a server, during the sign-in, and after its failure. */
  fallback?: ReactNode | ((status: { error?: Error; retry: () => void }) => ReactNode);
  /** The sign-in has failed. By default the error goes to the console. */
  onError?: (error: Error) => void;
  children?: ReactNode;
}

/** With `chat`, the program connects and closes that chat. */
export type ChatProviderProps = { chat: Chat; children?: ReactNode } | SignInProps;

const ChatContext = createContext<Chat | undefined>(undefined);

/** Gives a chat to the hooks below it. */
export function ChatProvider(props: ChatProviderProps): ReactElement {
  return !props.chat && "url" in props ? createElement(SigningIn, props) : createElement(Providing, props);
}

function Providing({ chat, children }: { chat?: Chat; children?: ReactNode }): ReactElement {
  useEffect(() => void (chat && stateOf(chat)), [chat]); // A logout then deletes the drafts of earlier visits too.
  return createElement(ChatContext.Provider, { value: chat }, children);
}

export function useChat(): Chat {
  const chat = useContext(ChatContext);
  if (!chat)
    throw new Error("the hooks of parley-chat need a <ChatProvider> with a chat or a url above them");
  return chat;
}

function SigningIn({ url, tokenUrl, user, fallback, children, ...options }: SignInProps): ReactElement {
  if (!url || !(tokenUrl || typeof options.login === "function"))
    throw new TypeError("<ChatProvider> needs a chat, or a url with a tokenUrl or a login function");
  const [round, setRound] = useState({});
  // A chat calls the newest functions that were given for its own user.
  const attempt = useMemo(() => ({ options }), [url, tokenUrl, user, round]);
  useEffect(() => void (attempt.options = options));
  const [outcome, setOutcome] = useState<{ attempt: object; chat?: Chat; error?: Error }>();
  useEffect(() => {
    const login: Login = tokenUrl ? loginAt(tokenUrl) : about => attempt.options.login!(about);
    return openChat(url, { ...options, login }, user, {
      opened: chat => setOutcome({ attempt, chat }),
      failed: error => {
        setOutcome({ attempt, error });
        (attempt.options.onError ?? console.error)(error);
      },
    });
  }, [attempt]);

  const { chat, error } = outcome?.attempt === attempt ? outcome : {};
  return createElement(Providing, { chat },
    chat ? children : typeof fallback === "function" ? fallback({ error, retry: () => setRound({}) }) : fallback);
}
