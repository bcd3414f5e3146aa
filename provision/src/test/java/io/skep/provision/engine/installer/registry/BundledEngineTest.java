package io.skep.provision.engine.installer.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.BundleBuilder;
import io.skep.provision.bundle.BundleBuilder.Engine;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.bundle.PlayedPrograms;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.SmallArchive;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.daemon.PlayedEngine;
import io.skep.provision.engine.daemon.PresentImages;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledEngineTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final Entries SPEC = Specs.of(Entries.of(
            Map.of("source", Values.text("bundle"), "bundle", Values.textEntries(Map.of("file", "site.skepbundle")))));

    @TempDir
    Path folder;

    private final PlayedEngine engine = new PlayedEngine();
    private FakeHostContext world = new FakeHostContext(Path.of(""));
    private String sum = "";

    @BeforeEach
    void a_bundle_and_a_host_without_an_engine() throws Exception {
        PlayedPrograms.engine(folder.resolve("docker-28.5.2.tgz"));
        sum = FileDigest.of(folder.resolve("docker-28.5.2.tgz")).sha256();
        pack(new Engine.Archive(folder.resolve("docker-28.5.2.tgz")), "redis:7");
        world = new FakeHostContext(folder).host("real", engine.host);
        String there = "/usr/local/libexec/skep-docker/" + sum.substring(0, 16);
        engine.host.answers("test -x", 1, "").answers("for folder in", 0, there + " 28.5.2\n");
        engine.host.answers("echo using Docker Engine", () -> {
            engine.binary("28.5.2").restarted();
            return new CommandResult(0, "", "");
        });
    }

    @Test
    void the_plan_says_what_is_in_the_bundle() throws Exception {
        PinnedSpec pinned = pinned(Optional.empty());

        assertThat(pinned.said()).isEmpty();
        assertThat(pinned.exactly().get("bundle"))
                .isEqualTo(Values.textEntries(
                        Map.of("file", "site.skepbundle", "archive", "docker-28.5.2.tgz", "sha256", sum)));
        assertThat(pinned.exactly().get("preload")).isEqualTo(Values.texts(List.of("site.skepbundle!/redis:7")));
    }

    @Test
    void archives_beside_the_bundle_stay_as_they_are_written() {
        Value secret = new Value.Secret(Values.text("web.tar"), new Value.Source("var.file", Entries.NONE));
        Entries written = SPEC.with("preload", new Value.Items(List.of(secret)));

        assertThat(BundledEngine.exactly(folder, written, Optional.empty()).get("preload"))
                .isEqualTo(new Value.Items(List.of(secret, Values.text("site.skepbundle!/redis:7"))));
    }

    @Test
    void the_engine_and_the_images_are_brought_and_then_nothing_is_left_to_do() throws Exception {
        Entries exact = SPEC.overlaidWith(pinned(Optional.empty()).exactly());
        engine.host.answers(PresentImages.COMMAND, 0, "");
        engine.host.answers("docker load", () -> {
            engine.host.answers(PresentImages.COMMAND, 0, id() + " redis:7\n");
            return new CommandResult(0, "", "");
        });

        new InstallEngine(ENGINE, exact).run(world);
        new PreloadImages(ENGINE, exact).run(world);

        assertThat(engine.host.changes())
                .contains("write /var/lib/skep/archives/docker-" + sum.substring(0, 16) + ".tgz 0600")
                .anyMatch(line -> line.matches("write /var/lib/skep/archives/\\p{XDigit}{12}\\.tar 0600"));
        assertThat(world.said()).contains("copying docker-28.5.2.tgz", "copying redis:7, 1 MB");
        assertThat(seen(SPEC, Optional.of(exact)).values()).isEqualTo(exact);
        assertThat(pinned(Optional.of(exact)).exactly())
                .isEqualTo(pinned(Optional.empty()).exactly());
    }

    @Test
    void another_engine_in_a_bundle_of_the_same_name_is_a_difference() throws Exception {
        engine.binary("27.5.1").restarted();
        engine.host.answers("readlink", 1, "").answers(PresentImages.COMMAND, 0, "");

        assertThat(Values.textOf(Values.entriesOf(seen(SPEC, Optional.empty()).values(), "bundle"), "sha256"))
                .hasValue("another");
    }

    @Test
    void a_damaged_bundle_is_refused_at_its_line_before_anything_is_done() throws Exception {
        byte[] bytes = Files.readAllBytes(folder.resolve("site.skepbundle"));
        bytes[100] ^= 1;
        Files.write(folder.resolve("site.skepbundle"), bytes);

        assertThat(problem(Optional.empty()))
                .startsWith("engine.real (main.hcl:7:3): " + folder.resolve("site.skepbundle")
                        + " is damaged: docker-28.5.2.tgz in it ");
        Entries exact = SPEC.overlaidWith(pinned(Optional.empty()).exactly());
        assertThatThrownBy(() -> new InstallEngine(ENGINE, exact).run(world)).hasMessageContaining("is damaged");
        assertThat(engine.host.changes()).noneMatch(line -> line.contains(".tgz 0600") || line.contains("tar -x"));
    }

    @Test
    void a_bundle_without_an_engine_or_for_other_hosts_or_none_at_all_is_refused() throws Exception {
        pack(new Engine.None(), "redis:7");
        assertThat(problem(Optional.empty())).endsWith("has images only, and no engine that could be installed.");

        PlayedPrograms.engine(folder.resolve("docker.tgz"));
        pack(new Engine.Archive(folder.resolve("docker.tgz")));
        engine.host.answers("os-release", 0, "system=debian\ninit=systemd\narchitecture=aarch64\n");
        world = new FakeHostContext(folder).host("real", engine.host);
        assertThat(problem(Optional.empty())).endsWith(" is for amd64, and the host is aarch64.");
        engine.host.answers("os-release", 0, "system=debian\ninit=systemd\narchitecture=riscv64\n");
        HostFacts.changed(engine.host);
        assertThat(problem(Optional.empty())).endsWith(" is for amd64, and the host is riscv64.");

        Files.delete(folder.resolve("site.skepbundle"));
        assertThat(problem(Optional.empty())).endsWith("there is no file " + folder.resolve("site.skepbundle") + ".");
    }

    @Test
    void once_all_is_installed_the_file_may_be_gone() throws Exception {
        Entries exact = SPEC.overlaidWith(pinned(Optional.empty()).exactly());
        engine.binary("28.5.2").restarted();
        engine.host.answers(PresentImages.COMMAND, 0, "");
        Files.delete(folder.resolve("site.skepbundle"));

        PinnedSpec pinned = pinned(Optional.of(exact));

        assertThat(pinned.said()).isEmpty();
        assertThat(SPEC.overlaidWith(pinned.exactly())).isEqualTo(exact);
    }

    @Test
    void a_bundle_needs_its_file_and_a_word_on_where_the_engine_comes_from() {
        assertThat(Specs.problems(Entries.of(Map.of("source", Values.text("bundle")))))
                .singleElement()
                .asString()
                .contains("bundle.file must be written");
        assertThat(Specs.problems(Entries.of(Map.of("bundle", Values.textEntries(Map.of("file", "site.skepbundle"))))))
                .singleElement()
                .asString()
                .contains("write source = \"bundle\" beside it");
    }

    private void pack(Engine packed, String... images) throws InterruptedException {
        new BundleBuilder(folder.resolve("site.skepbundle"), packed, new TreeSet<>(List.of(images)))
                .make(new PlayedPrograms().programs());
    }

    private String id() {
        try {
            return SmallArchive.write(folder.resolve("again.tar"), "redis:7", "redis:7");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String problem(Optional<Entries> recorded) throws InterruptedException {
        return pinned(recorded).said().stream()
                .map(Diagnostic::detail)
                .findFirst()
                .orElse("");
    }

    private PinnedSpec pinned(Optional<Entries> recorded) throws InterruptedException {
        Resource wanted = new Resource(ENGINE, SPEC, new TreeSet<>(), "main.hcl:7:3");
        RefreshTarget target = new RefreshTarget(ENGINE, Optional.of(SPEC), recorded, Entries.NONE);
        return new EngineType().pinned(world, wanted, target, new EngineType().look(world, target));
    }

    private Observed.Present seen(Entries wanted, Optional<Entries> recorded) throws InterruptedException {
        return (Observed.Present)
                new EngineType().look(world, new RefreshTarget(ENGINE, Optional.of(wanted), recorded, Entries.NONE));
    }
}
