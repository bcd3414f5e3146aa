package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A clone that has only one application's secrets can release that application, and operate the cluster. */
@Tag("long")
class SeparatePipelinesTest {
    private static final String PASSWORD = "date-3344-stork";
    private static final String SHOP = "stack \"shop\" { compose = \"shop.yaml\" }\n";
    private static final String DEPENDENT_SHOP =
            "stack \"shop\" {\n compose = \"shop.yaml\"\n depends_on = [stack.blog]\n}\n";
    private static final String BLOG = """
            variable "token" { sensitive = true }
            locals { token = var.token }
            secret "mail" { value = sensitive(file("mail.txt")) }
            stack "blog" {
              compose     = "blog.yaml"
              environment = { TOKEN = local.token }
              sensitive   = ["DB_PASSWORD", "KEY"]
              adapt { version = 2 }
              lifecycle { ignore_changes = [replicas] }
            }
            volume "blog-data" {
              name = stack.blog.volumes.data.name
              host = host.m
            }
            output "blog_image" { value = stack.blog.services.web.image }
            output "token" {
              value     = var.token
              sensitive = true
            }
            """;
    private static final String PROXY = """
            module "caddy" {
              source = "skep/caddy"
              host   = host.m
              sites = {
                "shop.example.org" = { service = stack.shop.services.web, port = 80 }
                "blog.example.org" = { service = stack.blog.services.web, port = 80 }
              }
            }
            """;
    private static final Map<String, String> SECRETS = Map.of(
            "blog.env", "DB_PASSWORD=" + PASSWORD,
            ".env", "KEY=plum-7788-heron",
            "key.txt", "fig-1122-crane",
            "mail.txt", "lime-5566-egret",
            "skep.skepvars", "token = \"pear-9900-ibis\"");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"blog.env", ".env", "key.txt", "mail.txt", "skep.skepvars", "blog.yaml"})
    void a_release_needs_no_file_of_another_stack(String missing) throws IOException {
        Fleet fleet = deploy(SHOP + BLOG + PROXY);
        List<String> before = othersThanShop(fleet);
        String content = Files.readString(directory.resolve(missing));
        Files.delete(directory.resolve(missing));
        writeShop("shop:2");

        fleet.runExpecting(1, "plan");
        assertThat(fleet.runSuccessfully("plan", "-target=stack.shop", "-out=shop.plan"))
                .contains("0 to add, 1 to change, 0 to destroy", "Taken from the state")
                .doesNotContain("Warning");
        fleet.runSuccessfully("apply", "shop.plan");
        writeShop("shop:3");
        fleet.runSuccessfully("apply", "-auto-approve", "-target=stack.shop");

        assertThat(fleet.runSuccessfully("ps", "shop_web")).contains("shop:3");
        assertThat(fleet.runSuccessfully("output")).contains("blog:1", "token");
        assertThat(othersThanShop(fleet)).isEqualTo(before);
        write(missing, content);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_new_domain_needs_no_secret_of_the_other_sites() throws IOException {
        Fleet fleet = deploy(SHOP + BLOG + PROXY);
        deleteSecrets();
        fleet.edit("shop.example.org", "store.example.org");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve", "-target=stack.shop", "-target=module.caddy"))
                .doesNotContain("service.blog_web will");

        writeSecrets();
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_stack_that_the_target_depends_on_stays_as_it_runs() throws IOException {
        Fleet fleet = deploy(DEPENDENT_SHOP + BLOG);
        List<String> before = othersThanShop(fleet);
        write("blog.yaml", Files.readString(directory.resolve("blog.yaml")).replace("blog:1", "blog:2"));
        writeShop("shop:2");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve", "-target=stack.shop"))
                .contains("1 to change");

        assertThat(othersThanShop(fleet)).isEqualTo(before);
    }

    @Test
    void a_stack_that_was_never_deployed_holds_back_only_what_depends_on_it() throws IOException {
        Fleet fleet = deploy("");
        deleteSecrets();
        fleet.edit("swarm {}", "swarm {}\n" + SHOP + BLOG + PROXY);

        fleet.runSuccessfully("apply", "-auto-approve", "-target=stack.shop");
        assertThat(othersThanShop(fleet)).isEmpty();

        fleet.edit(SHOP, DEPENDENT_SHOP);
        assertThat(fleet.runExpecting(1, "plan", "-target=stack.shop")).contains("No value for variable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stack.blog", "service.blog_web", "stack.*", "secret.mail"})
    void a_target_still_needs_its_own_secrets(String target) throws IOException {
        Fleet fleet = deploy(SHOP + BLOG);
        deleteSecrets();

        assertThat(fleet.runExpecting(1, "plan", "-target=stack.shop", "-target=" + target))
                .contains("No value for variable");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commands_that_make_no_plan_need_no_secrets(boolean hasVariables) throws IOException {
        Fleet fleet = deploy(SHOP + BLOG + PROXY);
        deleteSecrets();
        if (hasVariables) {
            write("skep.skepvars", Objects.requireNonNull(SECRETS.get("skep.skepvars")));
        }

        assertThat(fleet.runSuccessfully("status")).contains("blog_web", "blocks-left-out");
        assertThat(fleet.runSuccessfully("ps", "blog_web")).contains("blog:1").doesNotContain("Warning");
        fleet.runSuccessfully("logs", "blog_web");
        fleet.runSuccessfully("volume", "list");
        fleet.runSuccessfully("restart", "-auto-approve", "host.w[0]");
        fleet.runExpecting(1, "recover", "-auto-approve");

        writeSecrets();
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void one_instance_of_a_block_is_released_beside_a_built_and_scheduled_one() throws IOException {
        write("shop.yaml", "services: { web: { build: shop }, cache: { image: 'cache:1' } }");
        Files.createDirectory(directory.resolve("shop"));
        write("shop/Dockerfile", "FROM base:1\n");
        write("Dockerfile", "FROM base:1\n");
        write(".dockerignore", "*");
        write("blog.yaml", """
                services:
                  web: { build: ., env_file: blog.env, deploy: { placement: { constraints: [node.role==manager] } } }
                  cache: { image: "cache:1" }
                  digest:
                    image: digest:1
                    env_file: blog.env
                    deploy: { mode: replicated-job }
                    x-skep: { schedule: "0 3 * * *" }
                """);
        writeSecrets();
        Files.delete(directory.resolve("skep.skepvars"));
        Fleet fleet = new Fleet(directory, """
                stack "app" {
                  for_each   = toset(["shop", "blog"])
                  name       = each.key
                  compose    = "${each.key}.yaml"
                  sensitive  = ["DB_PASSWORD"]
                  build      = true
                  build_host = host.m
                  keep_image = true
                }
                """);
        List<String> before = othersThanShop(fleet);
        deleteSecrets();
        Files.delete(directory.resolve("Dockerfile"));
        write("shop/Dockerfile", "FROM base:2\n");
        write("shop.yaml", Files.readString(directory.resolve("shop.yaml")).replace("cache:1", "cache:2"));

        fleet.runSuccessfully("plan", "-target=stack.app[\"shop\"]", "-out=shop.plan");
        assertThat(fleet.runSuccessfully("apply", "shop.plan")).doesNotContain("Warning");

        assertThat(othersThanShop(fleet)).isEqualTo(before);
        fleet.runSuccessfully("status");
        write("blog.env", Objects.requireNonNull(SECRETS.get("blog.env")));
        write("Dockerfile", "FROM base:1\n");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_new_site_on_the_network_of_the_proxy_restarts_no_proxy() throws IOException {
        String shared =
                "services: { web: { image: 'web:1', networks: [sites] } }\nnetworks: { sites: { external: true } }";
        write("shop.yaml", shared);
        write("blog.yaml", shared);
        String site = "\"blog.example.org\" = { service = stack.blog.services.web, port = 80 }";
        Fleet fleet = new Fleet(directory, "network \"sites\" {}\n" + SHOP + PROXY.replace(site, "# next"));
        fleet.edit("# next", site);
        fleet.edit(SHOP, SHOP + SHOP.replace("shop", "blog"));

        assertThat(fleet.runSuccessfully("plan", "-target=stack.blog", "-target=module.caddy"))
                .contains("service.blog_web", "service.reload")
                .doesNotContain("service.proxy", "service.shop_web will");
    }

    @Test
    void an_application_is_removed_without_the_secrets_of_the_other() throws IOException {
        Fleet fleet = deploy(SHOP + BLOG);
        List<String> before = othersThanShop(fleet);
        deleteSecrets();
        fleet.edit(SHOP, "");

        fleet.runSuccessfully("apply", "-auto-approve", "-target=stack.shop");

        assertThat(fleet.runSuccessfully("state", "list")).doesNotContain("shop_");
        assertThat(othersThanShop(fleet)).isEqualTo(before);
    }

    @Test
    void a_destroy_respects_the_protection_of_a_stack_that_is_not_read() throws IOException {
        Fleet fleet = deploy(SHOP
                + BLOG.replace(
                        "lifecycle { ignore_changes = [replicas] }",
                        "depends_on = [stack.shop]\nlifecycle { prevent_destroy = true }"));
        deleteSecrets();

        assertThat(fleet.runExpecting(1, "plan", "-destroy", "-target=stack.shop"))
                .contains("Resource cannot be destroyed", "service.blog_web");
    }

    private Fleet deploy(String blocks) throws IOException {
        writeShop("shop:1");
        write("blog.yaml", """
                services:
                  web:
                    image: blog:1
                    restart: always
                    env_file: blog.env
                    environment: { TOKEN: "${TOKEN:?}", KEY: "${KEY:?}" }
                    secrets: [key]
                    volumes: ["data:/data"]
                secrets:
                  key: { file: key.txt }
                volumes:
                  data: {}
                """);
        writeSecrets();
        if (blocks.isEmpty()) {
            Files.delete(directory.resolve("skep.skepvars"));
        }
        return new Fleet(directory, blocks);
    }

    private static List<String> othersThanShop(Fleet fleet) {
        return Stream.of("services", "secrets", "configs")
                .flatMap(kind -> fleet.swarm().objects(kind).stream())
                .filter(object -> !object.at("/Spec/Name").asString().matches("shop_.*|skep-release-shop-.*"))
                .map(JsonNode::toString)
                .toList();
    }

    private void writeShop(String image) throws IOException {
        write("shop.yaml", "services: { web: { image: '" + image + "' } }");
    }

    private void writeSecrets() throws IOException {
        for (Map.Entry<String, String> file : SECRETS.entrySet()) {
            write(file.getKey(), file.getValue());
        }
    }

    private void deleteSecrets() throws IOException {
        for (String file : SECRETS.keySet()) {
            Files.deleteIfExists(directory.resolve(file));
        }
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }
}
