package io.skep.provision.engine.simulated;

import io.skep.provision.engine.installer.binaries.BinaryArchive;
import io.skep.provision.engine.installer.debian.OfflinePackages;
import io.skep.provision.engine.installer.script.InstallScript;
import io.skep.provision.engine.simulated.SimulatedPackages.Answer;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Archives, brought packages and scripts on a simulated computer: each is there, and installs whatever version is asked for. */
final class SimulatedArchives {

    private static final String FOLDER = "(" + BinaryArchive.ALL + "/\\p{XDigit}+)";
    private static final Pattern USING = Pattern.compile("echo using Docker Engine (\\S+) in " + FOLDER);
    private static final Pattern OFFER = Pattern.compile("for folder in " + FOLDER);
    private static final Pattern COMPARED = Pattern.compile("readlink .* = " + FOLDER);

    private static final Pattern BROUGHT = Pattern.compile(OfflinePackages.ALL + "/\\p{XDigit}{16}");
    private static final Pattern PACKAGE = Pattern.compile("docker\\.io=([^\\s']+)");

    private static final Pattern VERSION = Pattern.compile("VERSION=([^\\s']*)");

    private SimulatedArchives() {}

    /** Empty for a command that is about neither. The origin of an engine from an archive is its folder. */
    static Optional<Answer> answer(String line, String origin) {
        if (line.contains(BinaryArchive.ALL)) {
            return Optional.of(archive(line, origin));
        } else if (line.contains(OfflinePackages.ALL)) {
            return Optional.of(packages(line, origin));
        } else if (line.startsWith("sha256sum ")
                || (line.contains("apt-mark unhold") && !line.contains("apt install"))) {
            return Optional.of(SimulatedPackages.printed(""));
        } else if (line.startsWith("echo ")) {
            return Optional.of(SimulatedPackages.printed(line.substring("echo ".length()) + "\n"));
        }
        return line.contains(InstallScript.DONE) || line.contains(InstallScript.FILES)
                ? Optional.of(script(line, origin))
                : Optional.empty();
    }

    private static Answer script(String line, String origin) {
        Matcher version = VERSION.matcher(line);
        if (version.find()) {
            return SimulatedPackages.installed(
                    SimulatedPackages.OFFERED.stream()
                            .map(SimulatedPackages::upstream)
                            .filter(each -> EngineVersion.fits(version.group(1), each))
                            .findFirst()
                            .orElse(SimulatedPackages.upstream(SimulatedPackages.OFFERED.getFirst())),
                    EngineSource.SCRIPT.word());
        }
        return SimulatedPackages.told(!line.contains(InstallScript.DONE) || origin.equals(EngineSource.SCRIPT.word()));
    }

    private static Answer packages(String line, String origin) {
        Matcher folder = BROUGHT.matcher(line);
        String brought = folder.find() ? folder.group() : "";
        Matcher version = PACKAGE.matcher(line);
        if (version.find()) {
            return SimulatedPackages.installed(SimulatedPackages.upstream(version.group(1)), brought);
        } else if (line.contains("apt-cache madison")) {
            return SimulatedPackages.printed(SimulatedPackages.OFFERED.stream()
                    .map(each -> " docker.io | " + each + " | file:" + brought + " ./ Packages\n")
                    .collect(Collectors.joining()));
        } else if (line.contains("readlink")) {
            return SimulatedPackages.told(origin.equals(brought));
        }
        return SimulatedPackages.told(!line.startsWith("test -L ") || origin.startsWith(OfflinePackages.ALL));
    }

    private static Answer archive(String line, String origin) {
        Matcher using = USING.matcher(line);
        Matcher offer = OFFER.matcher(line);
        Matcher compared = COMPARED.matcher(line);
        if (using.find()) {
            return SimulatedPackages.installed(using.group(1), using.group(2));
        } else if (offer.find()) {
            return SimulatedPackages.printed(SimulatedPackages.OFFERED.stream()
                    .map(version -> offer.group(1) + " " + SimulatedPackages.upstream(version) + "\n")
                    .collect(Collectors.joining()));
        } else if (compared.find()) {
            return SimulatedPackages.told(origin.equals(compared.group(1)));
        }
        return SimulatedPackages.told(!line.startsWith("test -L ") || origin.startsWith(BinaryArchive.ALL));
    }
}
