# The cores under a seeded queue, virtual time and a store that crashes.
#
#   PARLEY_SEED=17 build/tests/simulation_test     replays one seed, with a trace
#   PARLEY_SEEDS=100000 build/tests/simulation_test

parley_test_program(simulations HOT
  LIBS parley_actors parley_client parley_checker parley_allocator PkgConfig::SODIUM)

# The devices and users of the first two.
parley_unit(simulations devices *.cpp)

parley_test(simulation_test node/*.cpp UNIT node TIMEOUT 1500)

# Whole nodes and their clients under the same regime.
parley_test(cluster_simulation_test cluster/*.cpp UNIT cluster TIMEOUT 1500)

# One Raft group under the same regime. PARLEY_FIRST_SEED=N begins elsewhere.
parley_test_program(raft_simulation HOT LIBS parley_persistence parley_allocator)
parley_test(raft_simulation_test raft/*.cpp TIMEOUT 1500)

# Backups, takeovers and restores over an object store that fails and stalls.
parley_test_program(recovery_simulation HOT LIBS parley_objects parley_allocator)
parley_test(recovery_simulation_test recovery/*.cpp TIMEOUT 1500)
