package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep init -compose}, and what it writes on the simulated fleet. */
@Tag("long")
class InitComposeTest extends CommandFixture {
    private static final String SHOP = """
            name: shop
            services:
              web:
                image: shop/web:1
                ports: ["8080:3000", "2222:22"]
                environment:
                  DATABASE_URL: postgres://shop:${DB_PASSWORD}@shop-postgres/shop
                volumes: [./uploads:/uploads, cache:/cache]
                restart: on-failure
              db:
                image: postgres:17
                container_name: shop-postgres
                ports: ["127.0.0.1:5432:5432"]
                env_file: db.env
                volumes: [db:/var/lib/postgresql/data, ./init.sql:/docker-entrypoint-initdb.d/init.sql]
            volumes: { db: {}, cache: {} }
            """;

    private String read(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    private void writeShop() throws IOException {
        write("compose.yaml", SHOP);
        write(".env", "DB_PASSWORD=tiger-lily\n");
        write("db.env", "POSTGRES_USER=shop\nPOSTGRES_PASSWORD='snow-drop'\n");
        write("init.sql", "create table orders ();\n");
    }

    private void writeService(String keys) throws IOException {
        write("compose.yaml", "name: shop\nservices:\n  web: { image: \"shop/web:1\", " + keys + " }\n");
    }

    private String init(String... more) {
        return output(
                0,
                Stream.concat(Stream.of("init", "-compose=compose.yaml", "-driver=simulated"), Stream.of(more))
                        .toArray(String[]::new));
    }

    @Test
    void a_compose_file_becomes_a_topology_that_applies_without_a_warning_or_a_password_in_clear() throws IOException {
        writeShop();

        assertThat(init("-site=shop.example.org=web:3000"))
                .contains(
                        "Wrote topology.hcl:",
                        "the volumes uploads, cache, db on node-2, with no backup yet",
                        "web: Port 8080 is not published, because the proxy serves it.",
                        "Port 2222 is closed without -open=2222.",
                        "db: Port 5432 is not published, because a swarm cannot limit it to 127.0.0.1.",
                        "./init.sql is mounted read-only, as a Docker config.",
                        "Other services connect to it as shop-postgres");

        assertThat(read("compose.yaml")).isEqualTo(SHOP);
        assertThat(read("topology.hcl"))
                .contains("ports = [\"80\", \"443\"]", "# backup {")
                .contains("unpublished = [\"db:5432\"]")
                .containsOnlyOnce("5432");
        succeed("fmt", "-check");
        // The temporary directory's name has random digits.
        assertThat(output(0, "plan", "-full", "-out=first.plan").replace(directory.toString(), ""))
                .contains("shop-postgres", "on-failure")
                .doesNotContain("Warning", "5432", "8080", "create table orders");
        succeed("apply", "first.plan");
        assertThat(succeed("state", "list")).contains("config.shop_");
        assertThat(output(0, "plan")).contains("No changes").doesNotContain("Warning");
        assertThat(read("topology.hcl") + output(0, "show", "-json", "first.plan") + output(0, "state", "pull"))
                .contains("POSTGRES_PASSWORD")
                .doesNotContain("tiger-lily", "snow-drop");
    }

    @Test
    void the_backup_to_fill_in_has_the_credentials_that_its_repository_needs() throws IOException {
        writeService("volumes: [./uploads:/uploads]");
        init();
        String topology = read("topology.hcl");
        String comment = topology.substring(topology.indexOf("# backup {"));
        write("topology.hcl", topology.replace(comment, comment.replace("# ", "")));
        skep = skep.with(
                Map.of("BACKUP_PASSWORD", "tiger-lily", "BACKUP_KEY_ID", "primrose", "BACKUP_SECRET_KEY", "snow-drop"));

        succeed("fmt", "-check");
        assertThat(output(0, "plan", "-full"))
                .contains("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")
                .doesNotContain("Warning", "tiger-lily", "snow-drop");
    }

    @Test
    void a_password_from_the_environment_or_inside_another_variable_is_hidden() throws IOException {
        writeService("environment: [API_TOKEN, \"URL=${URL}\"]");
        write(".env", "DB_PASSWORD=tiger-lily\nURL=postgres://shop:${DB_PASSWORD}@db\n");
        skep = skep.with(Map.of("API_TOKEN", "snow-drop"));

        assertThat(init("-count=1")).doesNotContain("in clear");

        assertThat(output(0, "apply", "-auto-approve") + output(0, "state", "pull"))
                .doesNotContain("tiger-lily", "snow-drop");
    }

    @Test
    void a_password_on_two_lines_is_hidden_and_a_port_is_shown_whatever_its_name() throws IOException {
        writeService("environment: [DB_PASSWORD], ports: [\"${KNOCK_SECRET}:22\"]");
        write(".env", "DB_PASSWORD=tiger-lily\nKNOCK_SECRET=22022\nAPI_TOKEN=\"snow\ndrop\"\n");
        write("compose.yaml", read("compose.yaml").replace("[DB_PASSWORD]", "[DB_PASSWORD, API_TOKEN]"));

        init();

        assertThat(output(0, "plan", "-full")).contains("22022").doesNotContain("tiger-lily", "snow");
    }

    @Test
    void a_directory_with_data_is_not_replaced_by_an_empty_volume() throws IOException {
        writeService("volumes: [./data:/data, /srv/media:/media]");
        write("data/notes.txt", "keep me\n");

        assertThat(init()).contains("copy this data with its owners to node-2.", "data to /srv/shop/data");

        assertThat(read("topology.hcl"))
                .contains("shop-files = \"true\"", "\"/srv/media\"", "\"./data\" = \"/srv/shop/data\"")
                .containsOnlyOnce("/srv/shop/data")
                .doesNotContain("volume \"");
        assertThat(output(0, "plan"))
                .contains("/srv/shop/data:/data", "node.labels.shop-files==true")
                .doesNotContain("bind-source-missing");
    }

    @Test
    void a_directory_that_is_only_read_becomes_configs_and_its_key_a_secret() throws IOException {
        writeService(
                "volumes: [\"./conf:/conf:ro\", /var/run/docker.sock:/var/run/docker.sock, \"/etc/localtime:/etc/localtime\"]");
        write("conf/site/a.conf", "listen 80\n");
        write("conf/tls.key", "tiger-lily\n");

        init();

        assertThat(output(0, "plan", "-full"))
                .contains("/conf/site/a.conf", "/conf/tls.key", "node.role==manager")
                .doesNotContain("tiger-lily", "Warning");
    }

    @Test
    void a_service_that_another_waits_for_becomes_a_job_and_one_with_its_source_is_built() throws IOException {
        write("compose.yaml", """
                services:
                  migrate: { image: "shop/web:1", build: ./absent }
                  web:
                    build: ./app
                    depends_on: { migrate: { condition: service_completed_successfully } }
                """);
        write("app/Dockerfile", "FROM busybox:1\n");

        assertThat(init())
                .contains(
                        "web: skep builds its image",
                        "migrate: Its image is pulled",
                        "It runs to completion, as a job");

        assertThat(output(0, "validate")).doesNotContain("Warning");
    }

    @Test
    void a_file_that_has_its_own_proxy_keeps_its_ports() throws IOException {
        writeService("ports: [\"80:80\", \"443:443/udp\"]");

        init();

        assertThat(read("topology.hcl")).contains("[\"80\", \"443/udp\"]").doesNotContain("caddy");
        assertThat(output(0, "plan")).doesNotContain("Warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1 | host   = host.node-1 | at the address that apply prints
            4 | 3 | hosts  = [host.node-1, host.node-2, host.node-3] | at each of the site_addresses
            """)
    void up_to_three_hosts_serve_a_site(int hosts, int proxies, String line, String advice) throws IOException {
        writeService("user: ann");

        assertThat(output(
                        0,
                        "init",
                        "-compose=compose.yaml",
                        "-site=a.example.org=web:80",
                        "-driver=simulated",
                        "-count=" + hosts))
                .contains(advice);

        assertThat(read("topology.hcl")).contains(line);
        assertThat(read("topology.hcl").lines())
                .filteredOn(each -> each.contains("443"))
                .hasSize(proxies);
    }

    @Test
    void existing_servers_get_short_labels_and_a_site_takes_its_port_from_the_file() throws IOException {
        writeService("ports: [\"8080:3000\"]");

        assertThat(output(
                        0,
                        "init",
                        "-compose=compose.yaml",
                        "-site=shop.example.org=web",
                        "root@127.0.0.1",
                        "root@localhost"))
                .contains("point shop.example.org at each of these addresses:", "127.0.0.1, the address of localhost")
                .contains("ssh-keyscan 127.0.0.1 localhost >> ");

        assertThat(read("topology.hcl"))
                .contains("host \"node-1\"", "host \"localhost\"", "stack.shop.services.web, port = 3000");
        assertThat(output(0, "validate")).doesNotContain("Warning");
    }

    @ParameterizedTest
    @CsvSource({
        "aws, 2, only 5 on-demand vCPUs, need 6",
        "digitalocean, 3, only 3 Droplets, need 4",
        "google, 4, only 4 external addresses, need 5",
        "hetzner, 5, only 5 servers, need 6"
    })
    void says_when_the_hosts_exceed_the_quota_of_a_new_account(String driver, int fitting, String quota, String need)
            throws IOException {
        writeService("user: ann");

        assertThat(output(0, "init", "-compose=compose.yaml", "-driver=" + driver, "-count=" + (fitting + 1)))
                .contains(quota, need, "-count=" + fitting);
        Files.delete(directory.resolve("topology.hcl"));
        assertThat(output(0, "init", "-compose=compose.yaml", "-driver=" + driver, "-count=" + fitting))
                .doesNotContain("quota");
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws", "digitalocean", "hetzner", "openstack", "lab"})
    void the_hosts_of_a_driver_are_valid(String driver) throws IOException {
        writeShop();
        skep = skep.with(Map.of("SKEP_VAR_ssh_from", "[\"198.51.100.7/32\"]"));

        succeed("init", "-compose=compose.yaml", "-site=shop.example.org=web:3000", "-driver=" + driver, "-count=2");

        assertThat(output(0, "validate")).doesNotContain("Warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports: ["80:80", "443:443"] | web:80 | the proxy for -site needs 80 and 443
            ports: ["80:80", "443:443"] | web | lists the ports 80, 443 for web
            ports: ["8080:80"] | web:8080 | Write -site=a.example.org=web:80
            user: ann | api:80 | but the services are web
            user: ann | web:http | Invalid site
            user: "${OWNER}" | web:80 | The file .env does not exist
            user: "${OWNER:?name one}" | web:80 | The variable OWNER is required: name one
            env_file: web.env | web:80 | File web.env does not exist
            volumes: [./app.toml:/app.toml] | web:80 | mounts ./app.toml, which does not exist
            """)
    void what_has_no_equivalent_is_named_and_nothing_is_written(String keys, String service, String cause)
            throws IOException {
        writeService(keys);

        RunResult result =
                skep.run("init", "-compose=compose.yaml", "-driver=simulated", "-site=a.example.org=" + service);

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains(cause);
        assertThat(directory).isDirectoryNotContaining("glob:**.hcl");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "8080:80"                                | "8080:81"                                | 1
            "8000-8090:8000-8090"                    | "8080:80"                                | 1
            "80:80"                                  | "80:81"                                  | 1
            "8080:80"                                | { published: 8080, target: 80, mode: host } | 1
            { published: 8080, target: 80, mode: host } | { published: 8080, target: 80, mode: host } | 0
            "8080:80"                                | "8080:80/udp"                            | 0
            "8080:80"                                | "127.0.0.2:8080:80"                      | 0
            """)
    void two_services_share_a_published_port_only_if_the_plan_allows_it(String first, String second, int exitCode)
            throws IOException {
        write("compose.yaml", """
                services:
                  web: { image: "web:1", ports: [%s] }
                  api: { image: "api:1", ports: [%s] }
                """.formatted(first, second));

        String report = output(exitCode, "init", "-compose=compose.yaml", "-driver=simulated");

        if (exitCode == 0) {
            succeed("plan");
        } else {
            assertThat(report).contains("compose.yaml:3: web and api both publish 80");
            assertThat(directory).isDirectoryNotContaining("glob:**.hcl");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user: ann | 3 | node-2
            ports: ["80:80"] | 3 | node-1
            volumes: [/var/run/docker.sock:/var/run/docker.sock, /cache] | 1 | node-1
            """)
    void all_that_cannot_move_is_on_one_host(String keys, int managers, String host) throws IOException {
        write("compose.yaml", """
                services:
                  db: { image: "db:1", volumes: [./rows:/rows] }
                  files: { image: "files:1", volumes: [./files:/files] }
                  web: { image: "web:1", %s }
                """.formatted(keys));

        init("-managers=" + managers);

        assertThat(read("topology.hcl").lines().filter(line -> line.startsWith("  host = ")))
                .hasSizeGreaterThan(1)
                .containsOnly("  host = host." + host);
    }

    @Test
    void only_the_hosts_that_known_hosts_lacks_are_to_be_scanned() throws IOException {
        writeService("user: ann");
        write("home/.ssh/known_hosts", "127.0.0.1 ssh-ed25519 AAAA\n");
        skep = skep.with(Map.of("HOME", directory.resolve("home").toString()));

        assertThat(output(0, "init", "-compose=compose.yaml", "root@127.0.0.1", "root@127.0.0.2"))
                .contains("ssh-keyscan 127.0.0.2")
                .doesNotContainPattern("ssh-keyscan.*127.0.0.1");
    }

    @Test
    void a_newcomer_with_only_a_compose_file_is_pointed_to_init() throws IOException {
        writeService("user: ann");

        for (String command : List.of("plan", "up", "deploy")) {
            assertThat(skep.run(command).err().replaceAll("\\s+", " ")).contains("skep init -compose=compose.yaml");
        }
    }
}
