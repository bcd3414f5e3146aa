package io.skep.drivers.lab;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Site;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Builds the images that lab hosts start from. An image is built once by {@code host-image.sh} and kept on the engine.
 * Its name ends with the script's hash, so a changed script produces a new image. Hosts with Docker Engine preinstalled
 * use a second image, built on the first from the packages already downloaded into it.
 */
final class HostImage {

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(20);

    private final DockerCli docker;
    private final LocalMachine machine;
    private final ReentrantLock buildLock = new ReentrantLock();

    HostImage(DockerCli docker, LocalMachine machine) {
        this.docker = docker;
        this.machine = machine;
    }

    /**
     * Returns the base image's name, such as {@code skep-host:bookworm-0123456789ab} or {@code
     * skep-host:trixie-own-0123456789ab}.
     */
    static String name(String suite, LabKernel kernel) {
        String kind = kernel == LabKernel.OWN ? suite + "-own" : suite;
        return "skep-host:" + kind + "-" + Sha256.hex(buildScript()).substring(0, 12);
    }

    /**
     * Returns the image's name, and builds the image first if the engine does not have it. Concurrent callers wait for
     * the build.
     */
    String ensure(LabSettings settings, Site site) throws RemoteException, InterruptedException {
        String baseImage = name(settings.suite(), settings.kernel());
        String parent = machine.baseImage().orElse(baseImage);
        List<Layer> layers = new ArrayList<>();
        Optional<String> substitute = machine.suiteImage()
                .filter(_ -> settings.engineSuite().isPresent() && settings.kernel() == LabKernel.SHARED);
        if (substitute.isEmpty()) {
            settings.engineSuite().ifPresent(suite -> layers.add(suiteLayer(parent, settings.suite(), suite)));
        }
        String image =
                layers.isEmpty() ? substitute.orElse(parent) : layers.getLast().image();
        if (settings.withEngine().orElse(false)) {
            layers.add(engineLayer(image, settings.suite()));
            image = layers.getLast().image();
        }
        if (exists(image)) {
            return image;
        }
        buildLock.lockInterruptibly();
        try {
            if (!exists(baseImage)) {
                buildBaseImage(baseImage, settings, site);
            }
            for (Layer layer : layers) {
                if (!exists(layer.image())) {
                    site.progress("Building the host image " + layer.image() + " with " + layer.content());
                    docker.runChecked(LabCommands.build(layer.image(), layer.dockerfile(), layer.downloads()));
                }
            }
            return image;
        } finally {
            buildLock.unlock();
        }
    }

    /** An image made from another by one shell command. Its name ends with a hash of both. */
    private record Layer(String parent, String suffix, String content, String command, boolean downloads) {

        String dockerfile() {
            return "FROM " + parent + "\nRUN " + command + "\n";
        }

        String image() {
            return parent + "-" + suffix + "-" + Sha256.hex(dockerfile()).substring(0, 4);
        }
    }

    /** Only the engine's packages are preferred from the later suite, whose systemd does not start on every machine. */
    private static Layer suiteLayer(String parent, String suite, String engineSuite) {
        String command = """
                mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Codename: %1$s' 'Created-By: Packages' | head -1) \
                && echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror %2$s main" \
                > /etc/apt/sources.list.d/%2$s.list \
                && printf 'Package: *\\nPin: release n=%2$s\\nPin-Priority: 100\\n\\n\
                Package: docker.io docker-cli docker-buildx containerd runc\\nPin: release n=%2$s\\nPin-Priority: 500\\n' \
                > /etc/apt/preferences.d/%2$s && apt-get update -qq --error-on=any && rm -f /var/cache/apt/archives/*.deb \
                && apt-get install -qq --yes --download-only --no-install-recommends docker.io docker-cli""".formatted(suite, engineSuite);
        return new Layer(parent, engineSuite, "the engine packages of Debian " + engineSuite, command, true);
    }

    private static Layer engineLayer(String parent, String suite) {
        String command =
                "DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-download --no-install-recommends "
                        + (suite.equals("bookworm") ? "docker.io" : "docker.io docker-cli");
        return new Layer(parent, "engine", "Docker Engine preinstalled", command, false);
    }

    private boolean exists(String image) throws RemoteException, InterruptedException {
        return !docker.runChecked(LabCommands.findImage(image)).isEmpty();
    }

    private void buildBaseImage(String image, LabSettings settings, Site site)
            throws RemoteException, InterruptedException {
        if (isBuilderMissing(settings)) {
            throw new DriverUnavailableException("mmdebstrap, which builds the host image, is not installed."
                    + " Run: sudo apt-get install mmdebstrap debian-archive-keyring");
        }
        String from = source(settings);
        site.progress("Building the host image " + image
                + (from.equals("packages") ? " from Debian packages" : " from " + settings.system())
                + " (first use only, about a minute)");
        try {
            Path script = Files.createTempFile("skep-host-image", ".sh");
            try {
                Files.write(script, buildScript());
                List<String> args = List.of(
                        "bash",
                        script.toString(),
                        image,
                        settings.suite(),
                        from,
                        settings.kernel().keyword());
                CommandResult output = LocalProcess.quiet(args, BUILD_TIMEOUT).run();
                if (!output.isSuccess()) {
                    throw new UserError("Cannot build the host image for " + settings.system()
                            + (settings.kernel() == LabKernel.OWN ? " with its own kernel" : "") + " from "
                            + (from.equals("packages") ? "Debian packages" : "an image") + ": "
                            + DockerCli.failureReason(output));
                }
            } finally {
                Files.deleteIfExists(script);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run the script that builds the host image", e);
        }
        site.progress("Built the host image " + image);
    }

    boolean hasBaseImage(LabSettings settings) throws RemoteException, InterruptedException {
        return exists(name(settings.suite(), settings.kernel()));
    }

    /** Returns whether building this image needs mmdebstrap and mmdebstrap is not installed. */
    boolean isBuilderMissing(LabSettings settings) {
        return source(settings).equals("packages") && !machine.hasProgram("mmdebstrap");
    }

    /**
     * Returns what to build the image from: {@code packages} or {@code image}. When skep runs as root the default is
     * {@code packages}, because that needs no registry.
     */
    private String source(LabSettings settings) {
        return settings.from().orElse(machine.isRoot() ? "packages" : "image");
    }

    private static byte[] buildScript() {
        return Scripts.loadVerbatim(HostImage.class, "host-image.sh").getBytes(StandardCharsets.UTF_8);
    }
}
