package io.skep.provision.setting.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stands in for a setting on a simulated host, which cannot run the kind's real actions. The host
 * only keeps a record that the setting was applied, and the given files.
 *
 * @param files the files that the setting creates for other simulated commands to see, as content
 *     by path. A directory's path ends with a slash.
 */
public record AssumedSetting(Setting real, Map<String, String> files) implements Setting {

    public static Setting at(Setting real, Optional<String> path, String content) {
        return new AssumedSetting(
                real, path.map(known -> Map.of(known, content)).orElse(Map.of()));
    }

    @Override
    public Optional<String> subject() {
        return real.subject();
    }

    @Override
    public List<String> claims() {
        return real.claims();
    }

    @Override
    public String record(String claim) {
        return real.record(claim);
    }

    @Override
    public void validate(SettingProblems problems) {
        real.validate(problems);
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        real.query(script, intent);
    }

    @Override
    public boolean observe(SettingObservation seen) {
        files.forEach((path, content) -> {
            Optional<HostFile> file = seen.facts().file(path);
            String expected = HostFile.fingerprintOf(content.getBytes(UTF_8));
            if (!content.isEmpty()
                    && file.isPresent()
                    && !file.get().fingerprint().equals(expected)) {
                seen.setInEffect(false);
            }
        });
        return claims().stream()
                .anyMatch(claim -> seen.facts().record(record(claim)).exists());
    }

    @Override
    public void apply(SettingChange change) {
        change.dropped().forEach(claim -> change.record(record(claim)).close());
        for (String claim : claims()) {
            change.run("assume", record(claim), SettingScript.digest(real.toString()));
            files.forEach((path, content) -> change.run("assume_file", record(claim), path, content));
        }
    }

    @Override
    public void remove(SettingChange change) {
        for (String claim : change.dropped()) {
            change.run("forget_files", record(claim), files.keySet());
            change.record(record(claim)).close();
        }
    }
}
