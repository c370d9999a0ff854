import { connect, type View } from "parley-chat";
import { createApp, onScopeDispose, ref, shallowRef } from "vue";

function useView(view: View) {
  const messages = shallowRef(view.get());
  onScopeDispose(view.subscribe(now => messages.value = now));
  return messages;
}

const chat = connect("http://127.0.0.1:7710", { user: "ada", login: () => ({ password: prompt("Password") ?? "" }) });

createApp({
  setup() {
    const bob = ref(chat.with("bob"));
    return { bob, messages: useView(bob.value.view()), text: ref("") };
  },
  template: `
    <ul><li v-for="m in messages" :key="m.key">{{ m.sender }}: {{ m.text ?? "…" }}</li></ul>
    <form @submit.prevent="bob.send(text); text = ''">
      <input v-model="text" aria-label="Message" required> <button>Send</button>
    </form>`,
}).mount("main");
