package io.skep.plans.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.Example;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopologyReaderTest {

    private static final String CLUSTER = """
            variable "user" {
              type    = string
              default = "vagrant"
            }
            locals {
              workers = { charlie = "10.10.10.30", delta = "10.10.10.40" }
            }
            engine "small" {
              version = "28.5"
            }
            host "bravo" {
              driver "generic" {
                address = "10.10.10.20"
                user    = var.user
              }
              engine {
                labels = { size = "small", role = "manager" }
              }
            }
            host "worker" {
              for_each = local.workers
              name     = each.key
              driver "generic" {
                address = each.value
                user    = var.user
              }
            }
            swarm {
              task_history_limit = 5
            }
            network "showcase" {}
            service "redis" {
              image    = "redis:3.0.7"
              replicas = "4"
              networks = [network.showcase]
              update {
                parallelism = 1
                delay       = "90s"
              }
              mount { source = "/a" }
              mount { source = "/b" }
            }
            """;

    @Test
    void loads_resources_with_defaults_and_converted_values() {
        Topology topology = Example.of(CLUSTER).topology();

        assertThat(topology.resources().keySet())
                .extracting(Address::toString)
                .containsExactly(
                        "host.bravo",
                        "host.worker[\"charlie\"]",
                        "host.worker[\"delta\"]",
                        "network.showcase",
                        "service.redis",
                        "swarm.cluster");
        assertThat(spec(topology, "host.worker[\"delta\"]"))
                .isEqualTo("{driver = {generic = {address = \"10.10.10.40\", port = 22, user = \"vagrant\"}},"
                        + " name = \"delta\"}");
        assertThat(spec(topology, "service.redis"))
                .isEqualTo("{image = \"redis:3.0.7\", mount = [{source = \"/a\"}, {source = \"/b\"}],"
                        + " networks = [\"showcase\"], replicas = 4, update = {delay = \"1m30s\", parallelism = 1}}");
        assertThat(spec(topology, "network.showcase")).isEqualTo("{driver = \"overlay\"}");
        assertThat(topology.name()).isEqualTo("demo");
    }

    @Test
    void a_resource_records_its_dependencies_and_source_location() {
        Resource redis = Example.of(CLUSTER).resource("service.redis");

        assertThat(redis.dependencies()).containsExactly(Address.of("network", "showcase"));
        assertThat(redis.location()).isEqualTo("main.hcl:32:1");
    }

    @Test
    void the_digest_changes_only_with_the_sources_or_variables() {
        String digest = Example.of(CLUSTER).topology().digest();

        assertThat(Example.of(CLUSTER).topology().digest()).isEqualTo(digest);
        assertThat(Example.of(CLUSTER).var("user", "x").topology().digest()).isNotEqualTo(digest);
        assertThat(Example.of(CLUSTER + " ").topology().digest()).isNotEqualTo(digest);
    }

    @Test
    void multiple_files_share_one_scope() {
        Topology topology = Example.of("network \"a\" { driver = local.kind }")
                .with("other.hcl", "locals { kind = \"bridge\" }")
                .topology();

        assertThat(spec(topology, "network.a")).isEqualTo("{driver = \"bridge\"}");
        assertThat(topology.sources()).containsOnlyKeys("main.hcl", "other.hcl");
    }

    @Test
    void uses_the_declared_topology_name() {
        assertThat(Example.of("skep { name = \"shop\" }\n" + CLUSTER).topology().name())
                .isEqualTo("shop");
    }

    @Test
    void a_resource_output_is_unknown_until_apply_and_adds_a_dependency() {
        Resource service = Example.of(CLUSTER + """
                        service "web" {
                          image = "web"
                          args  = ["--join", "${host.worker["delta"].address}:80"]
                        }
                        """).resource("service.web");

        Later unknown = (Later) Values.itemsOf(service.spec(), "args").get(1);
        assertThat(unknown.origins()).containsExactly(new Origin("host.worker[\"delta\"]", "address"));
        assertThat(unknown.source().expression()).isEqualTo("\"${host.worker[\"delta\"].address}:80\"");
        assertThat(service.dependencies()).containsExactly(Address.ofKey("host", "worker", "delta"));
    }

    @Test
    void dependencies_propagate_through_locals_profiles_and_depends_on() {
        Topology topology = Example.of(CLUSTER + """
                        locals { join = host.bravo.address }
                        network "n" { driver = "bridge" }
                        engine "with-registry" { registry = network.n.id }
                        host "x" {
                          driver "lab" {}
                          engine { profile = engine.with-registry }
                        }
                        service "late" {
                          image      = local.join
                          depends_on = [host.worker, network.showcase]
                        }
                        service "one" {
                          image      = "x"
                          depends_on = [host.worker["charlie"]]
                        }
                        """).topology();

        assertThat(dependencies(topology, "host.x")).containsExactly("network.n");
        assertThat(dependencies(topology, "service.late"))
                .containsExactly(
                        "host.bravo", "host.worker[\"charlie\"]", "host.worker[\"delta\"]", "network.showcase");
        assertThat(dependencies(topology, "service.one")).containsExactly("host.worker[\"charlie\"]");
    }

    @Test
    void a_computed_key_depends_on_and_captures_only_that_instance() {
        Resource service = Example.of(CLUSTER + """
                        service "s" {
                          for_each = local.workers
                          image    = "x:${host.worker[each.key].address}"
                        }
                        """).resource("service.s[\"delta\"]");

        assertThat(service.dependencies()).containsExactly(Address.ofKey("host", "worker", "delta"));
        assertThat(ValuePrinter.print(
                        ((Later) service.spec().get("image")).source().captured()))
                .isEqualTo("{each = {key = \"delta\"}, host = {worker = {delta = {address = (known after apply)}}}}");
    }

    @Test
    void count_creates_indexed_instances() {
        Topology topology = Example.of("""
                        host "lab" {
                          count = 2
                          name  = "lab${count.index + 1}"
                          driver "lab" { memory = "512m" }
                        }
                        output "first" { value = host.lab[0].name }
                        output "addresses" { value = host.lab[*].address }
                        """).topology();

        assertThat(spec(topology, "host.lab[1]")).isEqualTo("{driver = {lab = {memory = 536870912}}, name = \"lab2\"}");
        assertThat(ValuePrinter.print(topology.outputs().getOrDefault("first", Value.NOTHING)))
                .isEqualTo("\"lab1\"");
        assertThat(ValuePrinter.print(topology.outputs().getOrDefault("addresses", Value.NOTHING)))
                .isEqualTo("[(known after apply), (known after apply)]");
    }

    @Test
    void instances_of_a_set_have_equal_key_and_value() {
        Topology topology = Example.of("""
                        network "n" {
                          for_each = toset(["bridge", "overlay"])
                          driver   = each.value
                        }
                        service "s" {
                          image    = "x"
                          networks = [for k, n in network.n : n]
                        }
                        """).topology();

        assertThat(spec(topology, "network.n[\"bridge\"]")).isEqualTo("{driver = \"bridge\"}");
        assertThat(resource(topology, "service.s").spec().get("networks"))
                .isEqualTo(Values.texts(List.of("n[\"bridge\"]", "n[\"overlay\"]")));
    }

    @Test
    void an_empty_for_each_and_a_count_of_zero_create_no_instances() {
        assertThat(Example.of("network \"a\" { for_each = {} }\nnetwork \"b\" { count = 0 }")
                        .topology()
                        .resources())
                .isEmpty();
    }

    @Test
    void validates_a_block_that_has_no_instances() {
        assertThat(Example.of("network \"a\" {\n  count = 0\n  drivr = \"overlay\"\n}")
                        .problems())
                .singleElement()
                .asString()
                .contains("Unknown attribute", "drivr", "driver");
    }

    @Test
    void a_sensitive_variable_stays_sensitive_and_is_not_saved() {
        Topology topology = Example.of("""
                        variable "password" {
                          sensitive = true
                        }
                        variable "port" { default = 80 }
                        locals { url = "x://${var.password}" }
                        service "db" {
                          image = "db"
                          env   = { PASSWORD = var.password, URL = local.url, PORT = var.port }
                        }
                        output "url" {
                          value     = local.url
                          sensitive = true
                        }
                        """).var("password", "hunter2").topology();

        assertThat(spec(topology, "service.db"))
                .isEqualTo("{env = {PASSWORD = (sensitive value), PORT = \"80\", URL = (sensitive value)},"
                        + " image = \"db\", replicas = 1}");
        assertThat(topology.variables()).containsOnlyKeys("port");
        assertThat(topology.outputs().get("url")).isInstanceOf(Secret.class);
        assertThat(topology.toString()).doesNotContain("hunter2");
    }

    @Test
    void an_unlabeled_block_is_referenced_by_its_type() {
        Topology topology = Example.of(CLUSTER
                        + "service \"s\" { \n image = \"x${swarm.task_history_limit}\" \n args = [swarm.id] \n }")
                .topology();

        assertThat(spec(topology, "service.s")).contains("image = \"x5\"");
        assertThat(dependencies(topology, "service.s")).containsExactly("swarm.cluster");
    }

    private static String spec(Topology topology, String address) {
        return ValuePrinter.print(resource(topology, address).spec());
    }

    private static List<String> dependencies(Topology topology, String address) {
        return resource(topology, address).dependencies().stream()
                .map(Address::toString)
                .toList();
    }

    private static Resource resource(Topology topology, String address) {
        Resource resource = topology.resources().get(Address.parse(address));
        if (resource == null) {
            throw new AssertionError(
                    "no " + address + " in " + topology.resources().keySet());
        }
        return resource;
    }
}
