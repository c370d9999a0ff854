# The cores under a seeded queue, virtual time and a store that crashes.
#
#   PARLEY_SEED=17 build/tests/simulation_test     replays one seed, with a trace
#   PARLEY_SEEDS=100000 build/tests/simulation_test

parley_test(NAME simulation_test
  SOURCES node/simulation_test.cpp node/troubled_test.cpp node/node_life.cpp node/simulated_node.cpp device.cpp shown.cpp
          trouble.cpp trouble_orders.cpp eraser.cpp departure.cpp
          shared_files.cpp own_data.cpp snoop.cpp node/growing_test.cpp growth.cpp
          node/shop_test.cpp shop.cpp patient_client.cpp node/push_test.cpp
  LIBS parley_actors parley_client parley_checker parley_allocator PkgConfig::SODIUM
  TIMEOUT 600 HOT)

# One Raft group under the same regime. PARLEY_FIRST_SEED=N begins elsewhere.
parley_test(NAME raft_simulation_test
  SOURCES raft/raft_test.cpp raft/raft_host.cpp raft/raft_words.cpp raft/raft_world.cpp
          raft/raft_guard_test.cpp
  LIBS parley_persistence parley_allocator
  TIMEOUT 1500 HOT)

# Whole nodes and their clients under the same regime.
parley_test(NAME cluster_simulation_test
  SOURCES cluster/cluster_test.cpp cluster/cluster_node.cpp cluster/cluster_node_peers.cpp cluster/cluster_node_rows.cpp
          cluster/cluster_world.cpp cluster/cluster_cables.cpp cluster/cluster_judge.cpp cluster/cluster_scene.cpp
          device.cpp shown.cpp trouble.cpp trouble_orders.cpp eraser.cpp departure.cpp
          shared_files.cpp own_data.cpp snoop.cpp growth.cpp
  LIBS parley_actors parley_client parley_checker parley_allocator PkgConfig::SODIUM
  TIMEOUT 1500 HOT)
