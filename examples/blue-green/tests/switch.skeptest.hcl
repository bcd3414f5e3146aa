# Checks in memory that neither a switch nor a release restarts HAProxy: ./skep -chdir=examples/blue-green test

run "creates_the_cluster" {}

run "a_switch_updates_only_the_switch" {
  command = plan

  variables {
    live = "green"
  }

  assert {
    condition     = [for each in plan.resource_changes : each.address if each.change.actions != ["no-op"]] == ["module.haproxy.service.switch"]
    error_message = "A switch must leave the proxies and both colors running."
  }
}

run "a_release_updates_only_its_color" {
  command = plan

  variables {
    green = "3"
  }

  assert {
    condition     = [for each in plan.resource_changes : each.address if each.change.actions != ["no-op"]] == ["service.app[\"green\"]"]
    error_message = "A release must leave the proxies and the other color running."
  }
}
