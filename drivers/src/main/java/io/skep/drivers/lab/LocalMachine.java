package io.skep.drivers.lab;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the lab needs to know about the machine that runs skep.
 *
 * @param isRoot whether skep runs as root, which installing packages and running mmdebstrap require
 * @param path the directories in which programs are searched
 * @param baseImage the image that a test has made from the base image, for its hosts to start from
 * @param suiteImage the image that {@code ./dev slow --engine} has made for the hosts that set {@code engine_suite}
 * @param nameServer the address of the only name server that new hosts may use, if not those of this machine
 */
record LocalMachine(
        boolean isRoot,
        List<Path> path,
        Optional<String> baseImage,
        Optional<String> suiteImage,
        Optional<String> nameServer) {

    static LocalMachine current() {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return new LocalMachine(
                "root".equals(System.getProperty("user.name")),
                List.of(path.split(File.pathSeparator)).stream().map(Path::of).toList(),
                Optional.ofNullable(System.getenv("SKEP_LAB_IMAGE")),
                Optional.ofNullable(System.getenv("SKEP_LAB_SUITE_IMAGE")),
                Optional.ofNullable(System.getenv("SKEP_LAB_DNS")).filter(address -> !address.isEmpty()));
    }

    boolean hasProgram(String program) {
        return path.stream().anyMatch(directory -> Files.isExecutable(directory.resolve(program)));
    }
}
