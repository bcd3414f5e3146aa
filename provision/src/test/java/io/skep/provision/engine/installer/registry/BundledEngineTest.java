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
    void createBundleAndHost() throws Exception {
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
    void the_plan_includes_the_bundle_contents() throws Exception {
        PinnedSpec pinned = pinned(Optional.empty());

        assertThat(pinned.said()).isEmpty();
        assertThat(pinned.exactly().get("bundle"))
                .isEqualTo(Values.textEntries(
                        Map.of("file", "site.skepbundle", "archive", "docker-28.5.2.tgz", "sha256", sum)));
        assertThat(pinned.exactly().get("preload")).isEqualTo(Values.texts(List.of("site.skepbundle!/redis:7")));
    }

    @Test
    void keeps_existing_preload_entries_unchanged() {
        Value secret = new Value.Secret(Values.text("web.tar"), new Value.Source("var.file", Entries.NONE));
        Entries written = SPEC.with("preload", new Value.Items(List.of(secret)));

        assertThat(BundledEngine.exactly(folder, written, Optional.empty()).get("preload"))
                .isEqualTo(new Value.Items(List.of(secret, Values.text("site.skepbundle!/redis:7"))));
    }

    @Test
    void uploads_the_engine_and_images_and_then_plans_no_changes() throws Exception {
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
    void detects_a_different_engine_in_a_bundle_with_the_same_name() throws Exception {
        engine.binary("27.5.1").restarted();
        engine.host.answers("readlink", 1, "").answers(PresentImages.COMMAND, 0, "");

        assertThat(Values.textOf(Values.entriesOf(seen(SPEC, Optional.empty()).values(), "bundle"), "sha256"))
                .hasValue("another");
    }

    @Test
    void rejects_a_corrupt_bundle_with_its_location_before_making_changes() throws Exception {
        byte[] bytes = Files.readAllBytes(folder.resolve("site.skepbundle"));
        bytes[100] ^= 1;
        Files.write(folder.resolve("site.skepbundle"), bytes);

        assertThat(problem(Optional.empty()))
                .startsWith("engine.real (main.hcl:7:3): " + folder.resolve("site.skepbundle") + " is corrupt: part docker-28.5.2.tgz ");
        Entries exact = SPEC.overlaidWith(pinned(Optional.empty()).exactly());
        assertThatThrownBy(() -> new InstallEngine(ENGINE, exact).run(world)).hasMessageContaining("is corrupt");
        assertThat(engine.host.changes()).noneMatch(line -> line.contains(".tgz 0600") || line.contains("tar -x"));
    }

    @Test
    void rejects_a_bundle_that_is_missing_has_no_engine_or_has_the_wrong_architecture() throws Exception {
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
        assertThat(problem(Optional.empty())).endsWith(folder.resolve("site.skepbundle") + " does not exist.");
    }

    @Test
    void the_bundle_is_not_needed_after_installation() throws Exception {
        Entries exact = SPEC.overlaidWith(pinned(Optional.empty()).exactly());
        engine.binary("28.5.2").restarted();
        engine.host.answers(PresentImages.COMMAND, 0, "");
        Files.delete(folder.resolve("site.skepbundle"));

        PinnedSpec pinned = pinned(Optional.of(exact));

        assertThat(pinned.said()).isEmpty();
        assertThat(SPEC.overlaidWith(pinned.exactly())).isEqualTo(exact);
    }

    @Test
    void a_bundle_requires_a_file_and_an_explicit_source() {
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
