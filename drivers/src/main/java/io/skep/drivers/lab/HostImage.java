package io.skep.drivers.lab;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The images that hosts start from: made once by the recipe {@code host-image.sh} and kept on the engine under a name that
 * ends with the recipe's hash, so that a changed recipe makes a new image. Hosts that have a Docker Engine from the start come
 * from a second one, made from the first with the packages that are fetched in it.
 */
final class HostImage {

    private static final Duration LIMIT = Duration.ofMinutes(20);

    private final DockerCli docker;
    private final LocalMachine machine;
    private final ReentrantLock one = new ReentrantLock();

    HostImage(DockerCli docker, LocalMachine machine) {
        this.docker = docker;
        this.machine = machine;
    }

    /** {@code skep-host:bookworm-0123456789ab}, {@code skep-host:trixie-own-0123456789ab}. */
    static String name(String suite, LabKernel kernel) {
        String kind = kernel == LabKernel.OWN ? suite + "-own" : suite;
        return "skep-host:" + kind + "-" + hash(recipe()).substring(0, 12);
    }

    /** {@code skep-host:bookworm-0123456789ab-engine-0123}. */
    static String nameWithEngine(String suite, LabKernel kernel) {
        return name(suite, kernel) + "-engine-"
                + hash(withEngine(suite, kernel)).substring(0, 4);
    }

    /** The image's name; it is made first where the engine does not have it. Those who come meanwhile wait. */
    String ensure(LabSettings settings, Site site) throws RemoteException, InterruptedException {
        String plain = name(settings.suite(), settings.kernel());
        boolean engine = settings.withEngine().orElse(false);
        String image = engine ? nameWithEngine(settings.suite(), settings.kernel()) : plain;
        if (present(image)) {
            return image;
        }
        one.lockInterruptibly();
        try {
            if (!present(plain)) {
                make(plain, settings, site);
            }
            if (!present(image)) {
                site.say("Making the host image " + image + " with Docker Engine in it");
                docker.need(LabCommands.build(image, withEngine(settings.suite(), settings.kernel())));
            }
            return image;
        } finally {
            one.unlock();
        }
    }

    private static byte[] withEngine(String suite, LabKernel kernel) {
        return """
                FROM %s
                RUN DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-download --no-install-recommends %s
                """.formatted(name(suite, kernel), suite.equals("bookworm") ? "docker.io" : "docker.io docker-cli")
                .getBytes(StandardCharsets.UTF_8);
    }

    private boolean present(String image) throws RemoteException, InterruptedException {
        return !docker.need(LabCommands.hasImage(image)).isEmpty();
    }

    private void make(String image, LabSettings settings, Site site) throws RemoteException, InterruptedException {
        if (lacksBuilder(settings)) {
            throw new DriverUnavailableException("mmdebstrap, which builds the host image, is not installed."
                    + " Run: sudo apt-get install mmdebstrap debian-archive-keyring");
        }
        String from = source(settings);
        site.say("Making the host image " + image
                + (from.equals("packages") ? " from Debian packages" : " from " + settings.system())
                + "; this takes about a minute, once");
        try {
            Path script = Files.createTempFile("skep-host-image", ".sh");
            try {
                Files.write(script, recipe());
                List<String> words = List.of(
                        "bash",
                        script.toString(),
                        image,
                        settings.suite(),
                        from,
                        settings.kernel().word());
                CommandResult output = LocalProcess.quiet(words, LIMIT).run();
                if (!output.ok()) {
                    throw new UserError("The host image for " + settings.system()
                            + (settings.kernel() == LabKernel.OWN ? " with a kernel of its own" : "")
                            + " could not be made from "
                            + (from.equals("packages") ? "Debian packages" : "an image") + ": "
                            + DockerCli.reason(output));
                }
            } finally {
                Files.deleteIfExists(script);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot run the recipe of the host image", failed);
        }
        site.say("Made the host image " + image);
    }

    boolean hasBaseImage(LabSettings settings) throws RemoteException, InterruptedException {
        return present(name(settings.suite(), settings.kernel()));
    }

    /** Whether building this image would need mmdebstrap, and it is not installed. */
    boolean lacksBuilder(LabSettings settings) {
        return source(settings).equals("packages") && !machine.has("mmdebstrap");
    }

    /** Root builds from packages by default, because that needs no registry. */
    private String source(LabSettings settings) {
        return settings.from().orElse(machine.root() ? "packages" : "image");
    }

    private static byte[] recipe() {
        try (InputStream stream = HostImage.class.getResourceAsStream("host-image.sh")) {
            if (stream == null) {
                throw new IllegalStateException("host-image.sh is not packed");
            }
            return stream.readAllBytes();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read host-image.sh", failed);
        }
    }

    private static String hash(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }
}
