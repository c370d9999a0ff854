#pragma once

namespace parley {

/// The whole of parleyd: starts a node, waits for a signal, and stops the node. Returns an exit
/// status only if no node was started; otherwise it ends the process itself.
int run_parleyd(int argc, char** argv);

} // namespace parley
