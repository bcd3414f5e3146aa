package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.Topology;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.provision.bundle.BundleBuilder;
import io.skep.provision.bundle.BundleBuilder.Engine;
import io.skep.provision.bundle.BundleManifest;
import io.skep.provision.bundle.BundlePart;
import io.skep.provision.bundle.LocalPrograms;
import io.skep.provision.bundle.RequiredImages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Packs all that a topology's hosts need without a network into one file. Looks at no host. */
@Command(
        name = "bundle",
        description = {
            "Pack an engine and images for hosts with no network.",
            "Hosts install from the bundle with engine { source = \"bundle\" bundle { file } }."
        },
        footer = "  skep bundle -archive=docker-28.5.2.tgz -out=site.skepbundle")
public final class BundleCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    @Option(names = "--out", paramLabel = "FILE", description = "The file to write. Default: site.skepbundle.")
    private Path out = Path.of("site.skepbundle");

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Take the engine from one of Docker's static archives, such as docker-28.5.2.tgz.")
    private @Nullable Path archive;

    @Option(
            names = "--packages",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "DIR",
            description =
                    "Take the engine from the .deb files in DIR. Without DIR, download docker.io and its dependencies with this machine's apt.")
    private @Nullable String packages;

    @Option(
            names = "--image",
            paramLabel = "NAME",
            description = "Include this image in addition to those of the services. Repeatable.")
    private final List<String> images = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        Optional<Topology> topology = topology();
        if (topology.isEmpty()) {
            return ExitCode.FAILED.number();
        }
        RequiredImages needed = RequiredImages.of(topology.get().resources());
        needed.unknown()
                .forEach(address ->
                        say("Warning: which image " + address + " runs is only known to apply; name it with -image."));
        SortedSet<String> all = needed.and(images).names();
        Path file = skep.directory().resolve(out);
        BundleManifest made = new BundleBuilder(file, engine(all.isEmpty()), all).make(LocalPrograms.real(this::say));
        say("%s, %s: %s and %d %s for %s."
                .formatted(
                        skep.seenFromShell(file),
                        size(file),
                        made.engine()
                                .map(part -> "the engine of " + part.name())
                                .orElse("no engine"),
                        made.images().size(),
                        made.images().size() == 1 ? "image" : "images",
                        made.architecture().word()));
        return ExitCode.SUCCESS.number();
    }

    private Engine engine(boolean alone) {
        if (archive != null && packages != null) {
            throw new UserError("A bundle has one engine: give -archive or -packages.");
        } else if (archive != null) {
            return new Engine.Archive(skep.directory().resolve(archive));
        } else if (packages != null) {
            return packages.isEmpty()
                    ? new Engine.Fetched()
                    : new Engine.Packages(skep.directory().resolve(packages));
        } else if (alone) {
            throw new UserError(
                    "There is nothing to pack: no service runs an image. For an engine, give -archive or -packages.");
        }
        return new Engine.None();
    }

    private Optional<Topology> topology() {
        CommandContext around = skep.around();
        LoadedTopology project = LoadedTopology.read(skep, around.rooms().get(), variables);
        DiagnosticRenderer text = new DiagnosticRenderer(
                project.sources(), around.terminal().apply(false).paint().ofDiagnostics(), 78);
        project.problems().forEach(each -> around.err().println(text.render(each)));
        return project.topology();
    }

    private void say(String line) {
        PrintWriter shown = skep.around().out();
        shown.println(line);
        shown.flush();
    }

    private static String size(Path file) {
        try {
            return BundlePart.megabytes(Files.size(file));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + file, failed);
        }
    }
}
