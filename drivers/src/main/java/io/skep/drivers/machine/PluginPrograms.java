package io.skep.drivers.machine;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Plugins are programs {@code docker-machine-driver-NAME}; those that Docker Machine brings are in {@code docker-machine} itself, unless that is
 * skep under its name.
 *
 * @param path the folders in which programs are searched, as PATH has them; every start of skep makes one of these, so it is read late
 */
record PluginPrograms(String path) implements Plugins {

    private static final Duration START = Duration.ofSeconds(30);
    private static final String ADDRESS = "(127\\.0\\.0\\.1|\\[::1]|localhost):\\d+";
    private static final Set<String> BROUGHT = Set.of(
            "amazonec2",
            "azure",
            "digitalocean",
            "exoscale",
            "generic",
            "google",
            "hyperv",
            "none",
            "openstack",
            "rackspace",
            "softlayer",
            "virtualbox",
            "vmwarefusion",
            "vmwarevcloudair",
            "vmwarevsphere");

    private Optional<Path> program(String name) {
        Stream<String> files = Stream.of("docker-machine-driver-" + name, "docker-machine");
        return files.limit(BROUGHT.contains(name) ? 2 : 1)
                .flatMap(file -> Stream.of(path.split(File.pathSeparator))
                        .filter(folder -> !folder.isEmpty())
                        .map(folder -> Path.of(folder, file)))
                .filter(program -> Files.isExecutable(program) && !Files.isDirectory(program) && !isSkep(program))
                .findFirst();
    }

    private static boolean isSkep(Path program) {
        try {
            return program.toRealPath().endsWith("skep");
        } catch (IOException gone) {
            return false;
        }
    }

    @Override
    public boolean has(String name) {
        return program(name).isPresent();
    }

    @Override
    public Plugin start(String name, Consumer<String> lines) throws RemoteException, InterruptedException {
        Path program = program(name)
                .orElseThrow(() -> new RemoteException(
                        "There is no docker-machine-driver-" + name + " on the PATH"
                                + (BROUGHT.contains(name) ? ", and no docker-machine, which holds it too" : "")
                                + "; install it",
                        false));
        try {
            PluginOutput said = PluginOutput.nothing();
            // A first Ctrl-C lets running steps finish, and it reaches every process in front of the terminal; Go keeps
            // an ignored signal ignored.
            ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "trap '' INT; exec \"$0\"", program.toString())
                    .redirectOutput(said.toPeople().toFile())
                    .redirectError(said.toDevelopers().toFile());
            builder.environment().putAll(Map.of("MACHINE_PLUGIN_TOKEN", "42", "MACHINE_PLUGIN_DRIVER_NAME", name));
            Process process = builder.start();
            try {
                return new RunningPlugin(name, process, address(process, said), said, lines);
            } catch (IOException | InterruptedException failed) {
                process.destroyForcibly().waitFor();
                said.forget();
                throw failed;
            }
        } catch (IOException failed) {
            String why = "The plugin " + name + " (" + program + ") does not work: " + failed.getMessage();
            throw new RemoteException(why, false, failed);
        }
    }

    private static String address(Process process, PluginOutput said) throws IOException, InterruptedException {
        long end = System.nanoTime() + START.toNanos();
        while (System.nanoTime() < end) {
            boolean alive = process.isAlive();
            List<String> lines = said.next();
            if (!lines.isEmpty() && !lines.getFirst().strip().matches(ADDRESS)) {
                throw new IOException("it is no plugin, as its first words are: " + lines.getFirst());
            }
            if (!lines.isEmpty()) {
                return lines.getFirst().strip();
            }
            if (!alive) {
                throw new IOException("it ended at once, and its last words were: " + said.lastWords());
            }
            Thread.sleep(10);
        }
        throw new IOException("it did not say where it listens within " + START.toSeconds() + " seconds");
    }

    @Override
    public Optional<String> ended(Entries process) throws InterruptedException {
        return PluginProcessRecord.of(process).end();
    }
}
