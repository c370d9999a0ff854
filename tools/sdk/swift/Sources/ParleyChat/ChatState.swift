/// The state of a chat's connection. `refused` and `closed` are final.
public enum ChatState: Hashable, Sendable {
    case connecting
    case online
    case offline(ParleyError)
    /// The node has refused the device, or the store has failed. Close the chat, and connect anew.
    case refused(ParleyError)
    case closed
}
