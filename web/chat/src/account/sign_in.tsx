import { Fragment, h } from "preact";
import { useState } from "preact/hooks";

import { cleanName, nameErrors } from "../people/names.js";
import { account } from "../state/account.js";
import { useRoute } from "../state/route.js";
import { register } from "../state/server.js";
import { storage } from "../state/storage.js";
import { errorText, reworded } from "../texts/index.js";
import { Checkbox, useInitialFocus } from "../ui/controls.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { Icon } from "../ui/icon.js";
import { LanguageSelect } from "./preferences.js";
import { t } from "./texts.js";

export function SignIn() {
  const { server } = account;
  const { screen } = useRoute();
  const ready = server.loaded && !account.checksToken;
  return (
    <main class="sign-in" ref={useInitialFocus([ready])}>
      <div class="card stack">
        <h1><Icon name="chat" />Parley</h1>
        {account.endedBy && <p class="notice" role="alert">{errorText({ code: account.endedBy })}</p>}
        {(screen === "enter" || screen === "join") && <p class="notice">{t("invitedLead")}</p>}
        {!ready ? <p class="lead">{t("connecting")}</p>
          : server.sign_in_url ? <OperatorLink url={server.sign_in_url} /> : <PasswordForm />}
      </div>
      <LanguageSelect />
    </main>
  );
}

function OperatorLink({ url }: { url: string }) {
  return <>
    <p class="lead">{t("signInElsewhere")}</p>
    <a class="button primary" href={url} onClick={() => storage.set("returnTo", location.hash)}>{t("signIn")}</a>
  </>;
}

function PasswordForm() {
  const [isNew, setNew] = useState(false);
  const submit = async (value: FormValue) => {
    const [name, password, shared] = [cleanName(value("name")), value("password"), value("shared") !== ""];
    if (isNew)
      await register(name, password).catch(reworded({ forbidden: "no_registration" }));
    await account.signIn(name, { password }, shared).finally(() => setNew(false));
  };
  return <>
    <p class="lead">{t(isNew ? "signUpLead" : "signInLead")}</p>
    <Form button={t(isNew ? "signUp" : "signIn")} submit={submit}
      errorFields={{ ...nameErrors, bad_password: "password", wrong_credentials: "password" }}>
      <Field name="name" label={t("userName")} hint={isNew ? t("nameHint") : ""} autocomplete="username" required />
      <Field name="password" label={t("password")} hint={isNew ? t("passwordHint") : ""} required
        autocomplete={isNew ? "new-password" : "current-password"} />
      <Checkbox name="shared" label={t("shared")} hint={t("sharedHint")} />
    </Form>
    <button class="link" onClick={() => setNew(!isNew)}>{t(isNew ? "toSignIn" : "toSignUp")}</button>
  </>;
}
