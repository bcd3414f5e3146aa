package io.skep.plans.core.config.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.expression.ExpressionResolver;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModulesTest {

    private static final String SHOP = """
            variable "size" {
              type    = number
              default = 2
            }
            variable "image" {}
            network "inside" {}
            service "web" {
              image    = var.image
              replicas = var.size
              networks = [network.inside]
            }
            output "network" { value = network.inside.id }
            output "size"    { value = var.size }
            """;

    private static Example withShopModule(String hcl) {
        return Example.of(hcl).with("modules/shop/main.hcl", SHOP);
    }

    @Test
    void prefixes_resource_addresses_with_the_module_path() {
        Example example = withShopModule("""
                module "shop" {
                  source = "./modules/shop"
                  image  = "shop:1"
                }
                """);
        Topology topology = example.topology();

        assertThat(topology.resources().keySet())
                .extracting(Address::toString)
                .containsExactly("module.shop.network.inside", "module.shop.service.web");
        Resource web = example.resource("module.shop.service.web");
        assertThat(web.spec().get("image")).isEqualTo(Values.text("shop:1"));
        assertThat(web.spec().get("networks")).isEqualTo(Values.texts(List.of("module.shop.network.inside")));
        assertThat(web.dependencies()).containsExactly(Address.parse("module.shop.network.inside"));
        assertThat(topology.sources()).containsOnlyKeys("main.hcl", "modules/shop/main.hcl");
    }

    @Test
    void for_each_creates_one_module_instance_per_key() {
        Topology topology = withShopModule("""
                module "shop" {
                  source   = "./modules/shop"
                  for_each = { north = 1, south = 3 }
                  image    = "shop:${each.key}"
                  size     = each.value
                }
                output "sizes" { value = { for name, shop in module.shop : name => shop.size } }
                output "south" { value = module.shop["south"].size }
                """).topology();

        assertThat(topology.resources().keySet())
                .extracting(Address::toString)
                .contains("module.shop[\"north\"].service.web", "module.shop[\"south\"].service.web");
        assertThat(topology.outputs().get("south")).isEqualTo(Values.number(3));
        assertThat(Address.parse("module.shop[\"south\"].service.web").dashedName())
                .isEqualTo("shop-south-web");
    }

    @Test
    void modules_support_count_and_nesting() {
        Topology topology =
                withShopModule("""
                module "outer" {
                  source = "./modules/outer"
                  count  = 2
                }
                """).with("modules/outer/main.hcl", """
                        module "shop" {
                          source = "../shop"
                          image  = "shop:1"
                        }
                        """).topology();

        assertThat(topology.resources().keySet())
                .extracting(Address::toString)
                .contains("module.outer[0].module.shop.service.web", "module.outer[1].module.shop.service.web");
    }

    @Test
    void an_unknown_module_output_adds_a_dependency_on_its_resource() {
        Resource probe = withShopModule("""
                module "shop" {
                  source = "./modules/shop"
                  image  = "shop:1"
                }
                service "probe" {
                  image = module.shop.network
                }
                """).resource("service.probe");

        assertThat(probe.spec().get("image"))
                .isInstanceOfSatisfying(
                        Later.class,
                        unknown -> assertThat(unknown.origins())
                                .containsExactly(new Value.Origin("module.shop.network.inside", "id")));
        assertThat(probe.dependencies()).containsExactly(Address.parse("module.shop.network.inside"));
    }

    @Test
    void an_output_of_one_counted_instance_adds_no_dependency_on_the_others() {
        Example example = withShopModule("""
                module "shop" {
                  source = "./modules/shop"
                  count  = 3
                  image  = "shop:1"
                }
                service "one" { image = module.shop[1].network }
                service "all" { image = join(",", module.shop[*].network) }
                """);

        assertThat(example.resource("service.one").dependencies())
                .containsExactly(Address.parse("module.shop[1].network.inside"));
        assertThat(example.resource("service.all").dependencies()).hasSize(3);
    }

    @Test
    void resolves_an_unknown_module_output_once_its_resource_exists() {
        Value unknown = withShopModule("""
                module "shop" {
                  source   = "./modules/shop"
                  for_each = toset(["a"])
                  image    = "shop:1"
                }
                service "probe" { image = "on-${module.shop["a"].network}" }
                """).resource("service.probe").spec().get("image");

        ExpressionResolver resolver = new ExpressionResolver(
                (resource, name) -> Optional.of(Values.text(resource + "/" + name)),
                Map.of(),
                Functions.in(Path.of("demo")));

        assertThat(resolver.resolve(unknown)).isEqualTo(Values.text("on-module.shop[\"a\"].network.inside/id"));
    }

    @Test
    void depends_on_works_on_and_against_modules() {
        Example example = withShopModule("""
                network "first" {}
                module "shop" {
                  source     = "./modules/shop"
                  image      = "shop:1"
                  depends_on = [network.first]
                }
                service "last" {
                  image      = "x"
                  depends_on = [module.shop]
                }
                """);

        Topology topology = example.topology();
        assertThat(dependencies(topology, "module.shop.network.inside")).containsExactly("network.first");
        assertThat(dependencies(topology, "service.last"))
                .containsExactly("module.shop.network.inside", "module.shop.service.web");
    }

    private static List<String> dependencies(Topology topology, String address) {
        return Optional.ofNullable(topology.resources().get(Address.parse(address))).stream()
                .flatMap(resource -> resource.dependencies().stream())
                .map(Address::toString)
                .toList();
    }

    @Test
    void a_sensitive_module_argument_stays_sensitive_and_keeps_its_source() {
        Example example = Example.of("""
                variable "password" { sensitive = true }
                module "shop" {
                  source   = "./modules/shop"
                  password = "p-${var.password}"
                }
                """).with("modules/shop/main.hcl", """
                        variable "password" { sensitive = true }
                        service "web" {
                          image = "x"
                          env   = { PASSWORD = var.password }
                        }
                        """).var("password", "hunter2");

        Value env = example.resource("module.shop.service.web").spec().get("env");

        Value secret = env instanceof Value.Entries entries ? entries.get("PASSWORD") : env;
        assertThat(secret).isInstanceOf(Secret.class);
        Value.Source source = ((Secret) secret).source();
        assertThat(source.expression()).isEqualTo("\"p-${var.password}\"");
        assertThat(Values.entriesOf(source.captured(), "var").get("password"))
                .isInstanceOfSatisfying(
                        Secret.class,
                        inner -> assertThat(inner.source().expression()).isEqualTo("var.password"));
    }

    @Test
    void modules_may_use_each_others_outputs_if_there_is_no_cycle() {
        Topology topology = Example.of("""
                module "one" {
                  source = "./one"
                  given  = module.two.plain
                }
                module "two" {
                  source = "./two"
                  given  = module.one.plain
                }
                output "all" { value = "${module.one.given} ${module.two.given}" }
                """)
                .with("one/main.hcl", passThroughModule("first"))
                .with("two/main.hcl", passThroughModule("second"))
                .topology();

        assertThat(topology.outputs().get("all")).isEqualTo(Values.text("second first"));
    }

    private static String passThroughModule(String plain) {
        return """
                variable "given" {}
                output "given" { value = var.given }
                output "plain" { value = "%s" }
                """.formatted(plain);
    }

    @Test
    void evaluates_path_module_in_the_calling_module() throws IOException {
        assertThat(withShopModule("""
                module "shop" {
                  source = "./modules/shop"
                  image  = path.module
                }
                output "where" { value = path.root }
                """)
                        .resource("module.shop.service.web")
                        .spec()
                        .get("image"))
                .isEqualTo(Values.text("."));
    }

    @Test
    void loads_modules_from_their_directories(@TempDir Path directory) throws IOException {
        Path modules = Files.createDirectories(directory.resolve("modules/shop"));
        Files.writeString(modules.resolve("main.hcl"), SHOP + "output \"here\" { value = path.module }\n");
        Files.writeString(directory.resolve("main.hcl"), """
                module "shop" {
                  source = "./modules/shop"
                  image  = "shop:1"
                }
                output "here" { value = module.shop.here }
                """);
        Diagnostics diagnostics = new Diagnostics();

        Topology topology = new TopologyReader(Example.TYPES, Map.of(), diagnostics)
                .read(directory, List.of())
                .orElseThrow(() -> new AssertionError(diagnostics.list().toString()));

        assertThat(topology.outputs().get("here")).isEqualTo(Values.text("modules/shop"));
        assertThat(topology.sources()).containsKeys("main.hcl", "modules/shop/main.hcl");
    }

    @Test
    void reports_invalid_module_calls_with_their_location() {
        assertThat(withShopModule("module \"shop\" { source = \"./modules/shop\" }\n")
                        .problems())
                .singleElement()
                .asString()
                .contains("main.hcl:1:1")
                .contains("requires a value for the variable \"image\"");
        assertThat(withShopModule("""
                module "shop" {
                  source = "./modules/shop"
                  image  = "x"
                  sise   = 3
                }
                """).problems())
                .singleElement()
                .asString()
                .contains("main.hcl:4:3")
                .contains("size");
        assertThat(withShopModule("module \"a\" { source = \"./nowhere\" }").problems())
                .singleElement()
                .asString()
                .contains("The directory nowhere contains no");
        assertThat(withShopModule("module \"a\" { source = \"registry/a\" }").problems())
                .singleElement()
                .asString()
                .contains("starts with ./ or ../");
        assertThat(withShopModule("module \"a\" {}").problems())
                .singleElement()
                .asString()
                .contains("source");
        assertThat(Example.of("module \"a\" { source = \"./a\" }")
                        .with("a/main.hcl", "module \"b\" { source = \"../a\" }")
                        .problems())
                .singleElement()
                .asString()
                .contains("a/main.hcl:1:23")
                .contains("calls itself");
        assertThat(Example.of("module \"a\" { source = \"./a\" }")
                        .with("a/main.hcl", "swarm {}")
                        .problems())
                .singleElement()
                .asString()
                .contains("a/main.hcl:1:1")
                .contains("\"swarm\" block applies to the whole topology");
        assertThat(withShopModule("""
                module "shop" {
                  source = "./modules/shop"
                  image  = "x"
                }
                output "x" { value = module.shop.netwerk }
                """).problems())
                .singleElement()
                .asString()
                .contains("main.hcl:5:")
                .contains("network");
    }
}
