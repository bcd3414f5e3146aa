package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits a Compose file after {@code skep init -compose} has written its topology, on the simulated fleet. */
@Tag("long")
class AdaptedStackEditsTest extends CommandFixture {
    private static final String SHOP = """
            name: shop
            services:
              web:
                image: shop/web:1
                ports: ["8080:3000"]
                environment:
                  DB_PASSWORD: ${DB_PASSWORD}
                volumes:
                  - ./uploads:/uploads
                  - ./shop.conf:/etc/shop.conf
            """;

    @BeforeEach
    void initShop() throws IOException {
        write("compose.yaml", SHOP);
        write(".env", "DB_PASSWORD=tiger-lily\n");
        write("shop.conf", "title = first\n");
        run(0, "init", "-compose=compose.yaml", "-site=shop.example.org=web", "-driver=simulated", "-count=2");
    }

    private void edit(String name, String before, String after) throws IOException {
        String text = Files.readString(directory.resolve(name));
        assertThat(text).contains(before);
        write(name, text.replace(before, after));
    }

    /** Returns the output on one line. */
    private String run(int exit, String... arguments) {
        return output(exit, arguments).replaceAll("[\\s│]+", " ");
    }

    @Test
    void edits_of_mounts_ports_and_passwords_reach_the_plan() throws IOException {
        run(0, "apply", "-auto-approve");

        write("next.conf", "title = second\n");
        write("compose.yaml", SHOP.replace("./shop.conf", "./next.conf"));
        assertThat(run(2, "plan", "-detailed-exitcode", "-full"))
                .contains("config.shop_next-conf will be created")
                .doesNotContain("title = second");

        write("compose.yaml", SHOP.replace("\"8080:3000\"", "\"8080:3000\", \"2222:22\""));
        assertThat(run(2, "plan", "-detailed-exitcode")).contains("2222").doesNotContain("8080");

        write("compose.yaml", SHOP.replace("- ./shop.conf:/etc/shop.conf", ""));
        assertThat(run(2, "plan", "-detailed-exitcode")).contains("config.shop_shop-conf will be destroyed");

        write(".env", "DB_PASSWORD=tiger-lily\nSTRIPE_SECRET_KEY=snow-drop\n");
        write("compose.yaml", SHOP.replace("environment:", "environment:\n      STRIPE: ${STRIPE_SECRET_KEY}"));
        assertThat(run(0, "plan", "-out=next.plan") + run(0, "apply", "next.plan") + run(0, "state", "pull"))
                .contains("STRIPE")
                .doesNotContain("snow-drop", "tiger-lily");
    }

    @Test
    void a_new_directory_gets_one_error_with_the_lines_that_resolve_it() throws IOException {
        write("compose.yaml", SHOP + "      - ./media:/media\n");
        String entry = "\"./media\" = \"media\"";
        String volume = "volume \"media\" { name = stack.shop.volumes.media.name host = host.NAME }";

        assertThat(run(1, "plan")).containsOnlyOnce("Error:").contains("compose.yaml", entry, volume);

        edit("topology.hcl", "directories = {", "directories = {\n" + entry);
        write("media.hcl", volume.replace("NAME", "node-2"));
        assertThat(run(0, "plan")).contains("shop_media:/media").doesNotContain("Warning");
    }

    @Test
    void a_recorded_directory_keeps_its_volume_whatever_it_holds_here() throws IOException {
        write("uploads/photo.txt", "from a local run\n");

        assertThat(run(0, "plan")).contains("shop_uploads:/uploads");
    }

    @Test
    void entries_that_match_nothing_are_named() throws IOException {
        write("compose.yaml", SHOP.replace("  web:", "  app:").replace("./uploads", "./files"));

        assertThat(run(1, "validate"))
                .contains("has \"web:3000\", but compose.yaml publishes app:3000", "has \"./uploads\", but no service");

        edit("topology.hcl", "web", "app");
        edit("topology.hcl", "./uploads", "./files");
        assertThat(run(0, "plan")).contains("service.shop_app", "shop_uploads:/uploads");
    }

    @Test
    void a_new_volume_needs_no_block() throws IOException {
        write(
                "compose.yaml",
                SHOP + "  db: { image: \"postgres:17\", volumes: [\"rows:/rows\"] }\nvolumes: { rows: {} }\n");

        assertThat(run(0, "plan"))
                .contains("volume.shop_rows will be created", "implied = true")
                .doesNotContain("Warning");
    }

    @Test
    void the_environment_and_the_profiles_of_the_stack_apply() throws IOException {
        write("compose.yaml", SHOP + """
                  debug:
                    image: shop/debug:1
                    profiles: [debug]
                    environment: [API_TOKEN, PEER, SALT_ROUNDS]
                    volumes: ["./${CONF}:/etc/debug.conf"]
                """);
        write("token.txt", "snow-drop");
        edit("topology.hcl", "adapt {", """
                profiles = ["debug"]
                environment = {
                  CONF = "shop.conf", API_TOKEN = sensitive(file("token.txt")), PEER = host.node-1.address, SALT_ROUNDS = "twelve"
                }
                adapt {""");

        assertThat(run(0, "plan", "-full"))
                .contains("/etc/debug.conf", "twelve")
                .doesNotContain("snow-drop", "tiger-lily");
    }

    @Test
    void a_clone_without_the_env_file_cannot_blank_a_password() throws IOException {
        run(0, "apply", "-auto-approve");

        Files.delete(directory.resolve(".env"));

        assertThat(run(8, "plan")).contains("deployed-value-lost", "DB_PASSWORD");
    }

    @Test
    void the_advice_for_a_renamed_volume_keeps_its_service_on_the_data() throws IOException {
        run(0, "apply", "-auto-approve");
        write("compose.yaml", SHOP.replace("./uploads:", "files:") + "volumes:\n  files:\n");
        edit("topology.hcl", "\"./uploads\" = \"uploads\"", "");
        edit("topology.hcl", "volumes.uploads", "volumes.files");
        assertThat(run(8, "plan")).contains("Volume cannot be renamed", "`name: shop_uploads`");

        edit("compose.yaml", "  files:\n", "  files:\n    name: shop_uploads\n");

        assertThat(run(0, "plan", "-detailed-exitcode")).contains("No changes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ROOT_PASSWORD: ${PLUM}", "db__password: \"$PLUM\"", "DB: postgres://shop:${PLUM:?}@db/shop"})
    void a_variable_is_hidden_unless_it_is_declared_public(String entry) throws IOException {
        write("compose.yaml", SHOP.replace("DB_PASSWORD: ${DB_PASSWORD}", entry + "\n      TITLE: ${HEADING}"));
        write(".env", "PLUM=snow-drop\nHEADING=corner-shop\n");

        assertThat(run(0, "plan", "-full")).contains("TITLE").doesNotContain("corner-shop", "snow-drop");

        edit("topology.hcl", "adapt {", "public_variables = [\"HEADING\"]\n  adapt {");

        assertThat(run(0, "plan", "-full")).contains("corner-shop").doesNotContain("snow-drop");
    }

    @Test
    void a_second_application_is_added_in_a_file_of_its_own() throws IOException {
        run(0, "apply", "-auto-approve");
        String topology = Files.readString(directory.resolve("topology.hcl"));
        write("wiki/compose.yaml", """
                services:
                  app:
                    image: wiki/app:1
                    ports: ["80:80", "2222:22"]
                    volumes: [./uploads:/uploads, ./wiki.conf:/etc/wiki.conf]
                """);
        write("wiki/wiki.conf", "title = wiki\n");
        String[] init = {"init", "-compose=wiki/compose.yaml", "-site=wiki.example.org=app:80", "-open=2222"};
        String site = "\"wiki.example.org\" = { service = stack.wiki.services.app, port = 80 }";

        assertThat(run(0, init)).contains("Wrote wiki.hcl", site, "allow { ports = [\"2222\"] }");

        assertThat(directory.resolve("topology.hcl")).hasContent(topology);
        edit("topology.hcl", "sites = {", "sites = {\n" + site);
        assertThat(run(0, "apply", "-auto-approve")).contains("volume.wiki-uploads", "service.wiki_app");
        assertThat(run(1, init)).contains("already has the stack wiki");
    }
}
