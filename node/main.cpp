#include "node/program.hpp"

int main(int argc, char** argv) {
  return parley::run_parleyd(argc, argv);
}
