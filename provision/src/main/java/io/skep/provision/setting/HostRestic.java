package io.skep.provision.setting;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.kind.PackageSetting;
import io.skep.provision.setting.kind.ResticSetting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The version of restic that a host setting installs, as far as it is known at plan time.
 *
 * @param version the version; {@link #NONE} if the system has no restic package; an empty string if
 *     the version is unknown
 * @param reported whether the host reported the version. Otherwise it is a guess from the name of
 *     the host's system or image, or of the restic archive.
 */
record HostRestic(String version, boolean reported) {

    static final String NONE = "none";

    private static final Pattern RELEASE = Pattern.compile("restic[_-]v?(\\d+\\.\\d+\\.\\d+)[^/]*$");

    /**
     * The restic version of each system whose package is missing or old. Each key is a regular
     * expression for the name of the system or its image.
     */
    private static final Map<String, String> PACKAGES = Map.of(
            "\\b(rocky|alma|rhel|centos|oracle-?linux|al2023|amzn2|amazon-?linux)", NONE,
            "ubuntu.*20[.-]?04(?!\\d)|focal", "0.9.6",
            "ubuntu.*22[.-]?04(?!\\d)|jammy", "0.12.1",
            "debian.11(?!\\d)|bullseye", "0.11.0");

    /**
     * Returns what the host has reported, and otherwise a guess.
     *
     * @param host the host's spec
     * @param facts empty if the host cannot be asked yet
     */
    static HostRestic of(Setting setting, Entries host, Optional<SettingFacts> facts) {
        return facts.flatMap(said -> reportedVersion(setting, said))
                .map(version -> new HostRestic(version, /* reported= */ true))
                .orElseGet(() -> new HostRestic(guessVersion(setting, host, facts), /* reported= */ false));
    }

    /** Returns the version that is installed, or else the one that the package manager would install. */
    private static Optional<String> reportedVersion(Setting setting, SettingFacts facts) {
        return setting instanceof ResticSetting archive
                ? archive.version(facts)
                : facts.first("version").or(() -> facts.first("candidate"));
    }

    private static String guessVersion(Setting setting, Entries host, Optional<SettingFacts> facts) {
        if (setting instanceof ResticSetting archive) {
            Matcher release = RELEASE.matcher(archive.file().location());
            return release.find() ? release.group(1) : "";
        } else if (setting instanceof PackageSetting packages
                && !packages.hasRepository()
                && packages.names().contains("restic")) {
            List<String> systemNames = facts.map(said -> said.all("system"))
                    .orElseGet(() -> images(host).toList());
            return packagedVersion(String.join(" ", systemNames).toLowerCase(Locale.ROOT));
        }
        return "";
    }

    private static String packagedVersion(String system) {
        return PACKAGES.entrySet().stream()
                .filter(known -> Pattern.compile(known.getKey()).matcher(system).find())
                .map(Map.Entry::getValue)
                .max(String::compareTo)
                .orElse("");
    }

    /** Returns the names of images and templates in a host's spec, whatever its driver calls them. */
    private static Stream<String> images(Entries settings) {
        return settings.entries().entrySet().stream().flatMap(field -> switch (field.getValue()) {
            case Value.Text(String text) when field.getKey().matches("image|image_family|template") -> Stream.of(text);
            case Entries inner when !field.getKey().matches("tags|labels") -> images(inner);
            default -> Stream.empty();
        });
    }

    /** Returns whether this version predates 0.14, and so cannot read repository format 2, which later versions create. */
    boolean isOld() {
        return version.matches("0\\.(\\d|1[0-3])(\\D.*)?");
    }
}
