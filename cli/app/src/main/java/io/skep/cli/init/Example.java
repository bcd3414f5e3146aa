package io.skep.cli.init;

import io.skep.plans.local.ClassPathDirectory;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An example that ships with skep. The build packs the repository's {@code examples} directory into this module's jar.
 *
 * @param firstCommand the skep command that works right after the example is written, without an account or variables
 */
public record Example(String name, String summary, String firstCommand) {

    /** Every example, the simplest first. */
    public static final List<Example> ALL = List.of(
            new Example("quickstart", "a three-node swarm in containers on this machine", "apply"),
            new Example("simulated", "23 hosts in memory; needs no Docker and no account", "apply"),
            new Example("stack", "Compose files deployed as a stack, in memory", "apply"),
            new Example("yaml", "a topology written in YAML, in memory", "apply"),
            new Example("shop", "modules, variables, checks and tests, in memory", "apply"),
            new Example("classroom", "a cluster for each student that expires, in memory", "apply"),
            new Example("local-providers", "Terraform providers generate secrets for hosts in memory", "init"),
            new Example("docker-full-stack", "four hosts and six services, in containers or on your hosts", "apply"),
            new Example("https", "an application built from source behind Caddy, in containers", "apply"),
            new Example("blue-green", "two releases behind HAProxy and a switch, in containers", "apply"),
            new Example("generic", "existing machines, reached over SSH", "validate"),
            new Example("aws", "a swarm in three zones of Amazon EC2", "validate"),
            new Example("google", "a swarm in three zones of Google Compute Engine", "validate"),
            new Example("digitalocean", "three Droplets behind firewalls", "validate"),
            new Example("hetzner", "three Hetzner Cloud servers on a private network", "validate"),
            new Example("openstack", "three servers with floating IPs", "validate"),
            new Example("jclouds", "two machines in a CloudStack cloud", "validate"),
            new Example("plugin", "three machines from a docker-machine driver plug-in", "validate"),
            new Example("virtualbox", "three VirtualBox machines", "validate"),
            new Example("qemu", "two QEMU machines, without root", "validate"));

    private static final String IMAGE_SCRIPT = "make-image.sh";
    private static final String SHARED_IMAGE_SCRIPT = "../images/" + IMAGE_SCRIPT;
    private static final Pattern DOCS_LINK = Pattern.compile("\\[([^]]+)]\\(\\.\\./\\.\\./(docs/[^)#]+)[^)]*\\)");

    public static Optional<Example> find(String name) {
        return ALL.stream().filter(example -> example.name.equals(name)).findFirst();
    }

    /**
     * Returns the text of each file by its relative path. No file refers to anything outside the example's directory.
     */
    SortedMap<String, String> files() {
        try {
            return readFiles(ClassPathDirectory.of(Example.class, "examples"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the example " + name, e);
        }
    }

    private SortedMap<String, String> readFiles(Path examples) throws IOException {
        Path directory = examples.resolve(name);
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                String text = UserFiles.readText(file);
                if (text.contains(SHARED_IMAGE_SCRIPT)) {
                    files.put(IMAGE_SCRIPT, UserFiles.readText(examples.resolve("images/" + IMAGE_SCRIPT)));
                }
                files.put(directory.relativize(file).toString(), rewriteRepositoryPaths(text));
            }
        }
        return files;
    }

    private String rewriteRepositoryPaths(String text) {
        String rewritten =
                text.replace("./skep -chdir=examples/" + name, "skep").replace(SHARED_IMAGE_SCRIPT, IMAGE_SCRIPT);
        return DOCS_LINK
                .matcher(rewritten)
                .replaceAll(link -> link.group(1).equals(link.group(2)) ? "skep's `$2`" : "$1 (skep's `$2`)");
    }
}
