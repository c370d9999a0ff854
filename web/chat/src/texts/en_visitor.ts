// The English texts of the welcome for visitors, which loads on demand.

export const enVisitor = {
  visitorTitle: "Write to us",
  visitorGreeting: "Hello! How can we help?",
  visitorSending: "Sending…",
};
