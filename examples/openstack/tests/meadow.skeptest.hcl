# Tests for this topology: ./skep -chdir=examples/openstack test

run "creates_all_hosts" {
  assert {
    condition     = length(world.hosts) == 3 && service.web.replicas == 2
    error_message = "Expected one manager, two workers and two replicas."
  }
}

run "recreates_a_lost_worker" {
  world { vanish = ["worker-1"] }

  assert {
    condition     = contains(world.hosts, "worker-1")
    error_message = "Apply must recreate the worker."
  }
}
