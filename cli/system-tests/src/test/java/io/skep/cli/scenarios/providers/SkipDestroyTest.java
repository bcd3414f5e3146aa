package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenTofu's {@code lifecycle { destroy = false }}, with which an object is forgotten wherever it would be destroyed. */
class SkipDestroyTest {
    private static final String KEPT = "destroy = false";

    private final FakeCloudProvider cloud = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real().with(cloud));
    }

    private static String object(String name, String lifecycle) {
        return "resource \"fake_object\" \"a\" {\nname = \"%s\"\nlifecycle {\n%s\n}\n}\n".formatted(name, lifecycle);
    }

    @Test
    void the_setting_outlasts_its_block_even_if_it_was_the_only_edit() throws IOException {
        project.write(object("a", "")).apply();
        assertThat(project.write(object("a", KEPT)).apply()).contains("update the state, and change no resource");
        project.assertNoChanges();

        assertThat(project.write("").apply()).contains("destroy = false", "0 destroyed, 1 forgotten");

        assertThat(cloud.changes()).containsExactly("create a");
    }

    @Test
    void deleting_the_setting_ends_it() throws IOException {
        project.write(object("a", KEPT)).apply();
        project.write(object("a", "")).apply();

        project.write("").apply();

        assertThat(cloud.changes()).containsExactly("create a", "destroy a");
    }

    @Test
    void a_removed_block_overrules_the_state() throws IOException {
        project.write(object("a", KEPT)).apply();

        project.write("removed {\nfrom = fake_object.a\nlifecycle { destroy = true }\n}\n")
                .apply();

        assertThat(cloud.changes()).containsExactly("create a", "destroy a");
    }

    @Test
    void a_destroy_obeys_a_setting_that_was_never_applied() throws IOException {
        project.write(object("a", "")).apply();

        assertThat(project.write(object("a", KEPT)).run(0, "destroy", "-auto-approve"))
                .contains("1 forgotten");

        assertThat(cloud.changes()).containsExactly("create a");
    }

    @Test
    void so_does_a_module_that_loses_its_instances() throws IOException {
        String call = "module \"m\" {\nsource = \"./m\"\ncount = %d\n}\n";
        project.write("m/main.tf", object("a", "")).write(call.formatted(1)).apply();

        project.write("m/main.tf", object("a", KEPT)).write(call.formatted(0)).apply();

        assertThat(cloud.changes()).containsExactly("create a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "create_before_destroy = true", "prevent_destroy = true"})
    void a_replacement_leaves_the_old_object(String more) throws IOException {
        project.write(object("a", KEPT)).apply();
        project.write(object("b", KEPT + "\n" + more));

        assertThat(project.run(0, "plan", "-out=next.plan"))
                .contains("the old object will not be destroyed", "1 to add, 0 to change, 0 to destroy, 1 to forget");
        assertThat(project.run(0, "show", "-json", "next.plan").replace(" ", ""))
                .contains("[\"forget\",\"create\"]");
        project.apply("next.plan");

        assertThat(cloud.changes()).containsExactly("create a", "create b");
        project.assertNoChanges();
    }

    @Test
    void it_must_be_a_constant_in_a_resource_block() throws IOException {
        assertThat(project.write(object("a", "destroy = 1 > 2")).run(1, "validate"))
                .contains("the constant true or false");
        assertThat(project.write("host \"a\" {\ndriver \"simulated\" {}\nlifecycle { destroy = false }\n}\n")
                        .run(1, "validate"))
                .contains("use a removed block");
    }
}
