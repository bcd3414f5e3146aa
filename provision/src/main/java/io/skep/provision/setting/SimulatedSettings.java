package io.skep.provision.setting;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.step.RestartForSettings;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the calls of the settings' scripts as a simulated host. Every user, package, device and unit exists there, and no
 * command runs: a check succeeds once its command was applied. A file's content is under its path, and a directory or mount
 * under its path and a slash. An archive's checksum stands for restic's binary, so nothing is fetched.
 *
 * @param files the host's files, by path, with one character for each byte
 */
record SimulatedSettings(SortedMap<String, String> files) {

    private static final String STORE = "/var/lib/skep/settings/";
    private static final List<String> REPORTED =
            List.of("owner", "group", "mode", "keys", "groups", "sudo", "shell", "uid", "size", "enabled", "running");

    Optional<CommandResult> respond(Command command) {
        if (command.equals(RestartForSettings.CLEAR)) {
            RestartForSettings.clearMarkers(files);
            return Optional.of(new CommandResult(0, "", ""));
        } else if (!command.line().endsWith(" " + SettingCall.MARKER)) {
            return Optional.empty();
        }
        StringBuilder out = new StringBuilder();
        for (SettingCall call : SettingCall.parse(command)) {
            if (call.get("action").equals(SettingCall.READ)) {
                read(call, out);
            } else if (!call.get("action").equals(SettingCall.ORDER)) {
                change(call);
            }
            out.append("=end 0\n");
        }
        return Optional.of(new CommandResult(0, out.toString(), ""));
    }

    private void change(SettingCall call) {
        Map<String, String> before = new TreeMap<>(files);
        String record = record(call, call.get("id"));
        call.get("dropped").lines().forEach(item -> files.remove(record(call, item)));
        if (call.get("action").equals(SettingCall.REMOVE)) {
            if (files.remove(record) != null) {
                String written = files.remove(record + ".shared");
                if (written == null ? !keepsContent(call) : written.equals("=" + files.get(location(call)))) {
                    files.compute(location(call), (_, _) -> files.get(record + ".earlier"));
                }
                files.remove(record + ".earlier");
            }
        } else if (call.kind() == SettingKind.PACKAGE || call.kind() == SettingKind.SYSCTL) {
            items(call).forEach(item -> files.put(record(call, item.split("=", 2)[0]), item));
        } else {
            if (!files.containsKey(record) && files.containsKey(location(call))) {
                files.put(record + ".earlier", files.get(location(call)));
            }
            files.put(
                    record,
                    REPORTED.stream()
                            .flatMap(field -> call.get(field).lines().map(value -> "=" + field + " " + value + "\n"))
                            .collect(Collectors.joining()));
            String content = call.kind() == SettingKind.RESTIC
                    ? call.get("sha256")
                    : new String(Base64.getDecoder().decode(call.get("content")), StandardCharsets.ISO_8859_1);
            if (!keepsContent(call)) {
                files.put(location(call), content);
                files.remove(record + ".shared");
            } else if (files.putIfAbsent(location(call), content) == null) {
                files.put(record + ".shared", "=" + content);
            } else {
                files.putIfAbsent(record + ".shared", "");
            }
        }
        if (!before.equals(files) && !call.get("markers").isEmpty()) {
            files.put(RestartForSettings.MARKERS + call.get("markers"), "");
            files.put(RestartForSettings.MARKERS + "due/" + call.get("id"), "");
        }
    }

    private void read(SettingCall call, StringBuilder out) {
        out.append(files.containsKey(RestartForSettings.MARKERS + "due/" + call.get("id")) ? "=due \n" : "");
        items(call)
                .map(item -> files.get(record(call, item.split("=", 2)[0])))
                .filter(Objects::nonNull)
                .forEach(item -> {
                    String field = item.startsWith("@")
                            ? "repository"
                            : call.kind() == SettingKind.SYSCTL ? "values" : "names";
                    out.append("=exists \n=managed \n=" + field + " " + item + "\n");
                });
        String reported = files.get(record(call, call.get("id")));
        String content = files.get(location(call));
        out.append(reported == null ? "" : "=managed \n");
        if (content != null) {
            out.append("=exists \n").append(Objects.requireNonNullElse(reported, ""));
            if (call.kind() == SettingKind.FILE || call.kind() == SettingKind.UNIT) {
                readContent(call, content.getBytes(StandardCharsets.ISO_8859_1), out);
            } else if (call.kind() == SettingKind.RESTIC && (reported == null || !content.equals(call.get("sha256")))) {
                out.append("=in_effect false\n");
            }
        } else if (call.kind() == SettingKind.COMMAND) {
            out.append("=exists \n=in_effect false\n");
        }
    }

    private void readContent(SettingCall call, byte[] content, StringBuilder out) {
        String record = record(call, call.get("id"));
        boolean shared = files.containsKey(record + ".shared");
        boolean edited = !call.get("digest").isEmpty() && !Sha256.hex(content).equals(call.get("digest"));
        if (keepsContent(call)) {
            out.append(files.containsKey(record) && !shared ? "=unshared \n" : "");
        } else if (edited && (shared || !call.get("leaving").isEmpty())) {
            out.append("=other content that skep did not write\n").append(shared ? "" : "=loses \n");
        } else {
            out.append("=content " + Base64.getEncoder().encodeToString(content) + "\n")
                    .append(edited ? "=loses \n" : "");
        }
    }

    private static boolean keepsContent(SettingCall call) {
        return (call.kind() == SettingKind.FILE || call.kind() == SettingKind.UNIT)
                && call.get(SettingKind.KEPT).lines().anyMatch(SettingKind.CONTENT::equals);
    }

    private static Stream<String> items(SettingCall call) {
        return Stream.of("names", "repository", "values")
                .flatMap(name -> call.get(name).lines());
    }

    private static String record(SettingCall call, String item) {
        return STORE + call.kind().keyword() + "/" + item;
    }

    private static String location(SettingCall call) {
        return switch (call.kind()) {
            case FILE, SWAP, RESTIC -> call.get("path");
            case DIRECTORY, MOUNT -> call.get("path") + "/";
            case UNIT -> "/etc/systemd/system/" + call.get("name");
            case USER -> "/home/" + call.get("name") + "/.profile";
            case PACKAGE, SYSCTL, COMMAND -> record(call, SettingSpec.digest(call.get("check")) + ".done");
        };
    }
}
