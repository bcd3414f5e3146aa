package io.skep.cli.settings;

import static java.util.regex.Pattern.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What the manual says that a block does, in the facts of a {@link HostSnapshot}. */
final class Effects {

    /** In place of a field: the block as a whole. */
    static final String WHOLE = "*";

    private static final String PATH = "(type|content|owner|group|mode) ";

    private record Scope(String field, Pattern facts) {}

    private final Block block;
    private final HostSnapshot first;
    private final List<Scope> scopes = new ArrayList<>();
    private final Map<String, String> promises = new TreeMap<>();

    /** The first snapshot tells which parents and accounts the host has had all along. */
    Effects(Block block, HostSnapshot first) {
        this.block = block;
        this.first = first;
        String path = block.text("path");
        String name = block.text("name");
        switch (block.kind()) {
            case "file", "download", "link", "directory" -> file(path);
            case "line" -> line(path);
            case "user" -> user(name);
            case "group" -> {
                may(WHOLE, "gid " + name);
                promises.put("gid " + name, block.has("gid") ? block.text("gid") : ".+");
            }
            case "package" -> block.list("names").forEach(this::aPackage);
            case "unit" -> unit(name);
            case "sysctl" ->
                ((Map<?, ?>) block.fields().getOrDefault("values", Map.of())).forEach((key, value) -> {
                    may(WHOLE, "sysctl " + key + "|" + PATH + "/etc/sysctl.d/.*skep.*" + key + ".*");
                    promises.put("sysctl " + key, value.toString());
                });
            case "mount" -> mount(path);
            case "swap" -> {
                may(WHOLE, "(swap|fstab) " + path + "|text /etc/fstab|" + PATH + path);
                // The first page is a header.
                promises.put("swap " + path, block.text("size").equals("2m") ? "2044" : "3068");
                promises.put("fstab " + path, "[^\n]+");
            }
            default -> throw new IllegalArgumentException(block.toString());
        }
    }

    /** Returns whether the fact is the block's business. */
    boolean covers(String fact) {
        return covers(fact, Set.of(WHOLE));
    }

    /** Returns whether a plan that shows these fields as changing has announced a change of the fact. */
    boolean covers(String fact, Set<String> fields) {
        boolean whole = fields.contains(WHOLE) || fields.contains("absent") || block.is("absent");
        return scopes.stream()
                .filter(scope -> whole || scope.field().equals(WHOLE) || fields.contains(scope.field()))
                .anyMatch(scope -> scope.facts().matcher(fact).matches());
    }

    /** Returns a regular expression for each fact that the block decides. */
    Map<String, String> promises() {
        return promises;
    }

    /** Returns the part of a line of authorized_keys that is the key itself. */
    static String body(String key) {
        return key.replaceFirst(".*(AAAA\\S+).*", "$1");
    }

    private void may(String field, String facts) {
        scopes.add(new Scope(field, Pattern.compile(facts)));
    }

    private void missingParents(String path) {
        for (String parent = parent(path); first.get("type " + parent).isEmpty(); parent = parent(parent)) {
            may(WHOLE, PATH + quote(parent));
        }
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private void file(String path) {
        missingParents(path);
        for (String field : List.of("content", "target", "sha256")) {
            may(field, "(type|content) " + quote(path));
        }
        for (String field : List.of("owner", "group", "mode")) {
            may(field, field + " " + quote(path));
            String value = block.text(field);
            if (block.has(field)) {
                String id = first.get((field.equals("owner") ? "uid " : "gid ") + value);
                promises.put(field + " " + path, id.isEmpty() ? value.replaceFirst("^0", "") : id);
            }
        }
        block.list("restart").forEach(unit -> may(WHOLE, "(started|running) " + unit));
        if (path.startsWith("/etc/systemd/system/")) {
            may(WHOLE, "enabled " + path.substring(path.lastIndexOf('/') + 1));
        }
        String type = Map.of("link", "l", "directory", "d").getOrDefault(block.kind(), "f");
        promises.put("type " + path, block.is("absent") ? "" : type);
        if (block.has("content") && !block.is("create_only")) {
            promises.put("content " + path, Slots.digest(block.text("content")));
        } else if (block.has("target") || block.has("sha256")) {
            promises.put("content " + path, block.text("target") + block.text("sha256"));
        }
    }

    private void line(String path) {
        String key = (block.text("match") + block.text("content")).replaceFirst("\\W*(\\w+).*", "$1");
        may(WHOLE, "text " + path + "|line " + path + " " + key);
        promises.put("line " + path + " " + key, block.text("content"));
    }

    private void user(String name) {
        String keys = "/home/" + name + "/.ssh/authorized_keys";
        if (block.is("absent") || first.get("uid " + name).isEmpty()) {
            may(WHOLE, "(uid|account|password|subids) " + name);
            may(WHOLE, first.get("gid " + name).isEmpty() || block.is("absent") ? "gid " + name : "");
            may(WHOLE, block.is("absent") ? "" : PATH + "/home/" + name + "(/.*)?");
            may("groups", "member \\S+ " + name);
            may("keys", "(login " + name + "|line " + keys + ") .*");
        }
        may("shell", "shell " + name);
        may("sudo", "sudo " + name + "|" + PATH + "/etc/sudoers.d/skep-" + name + ".*");
        may("keys", "text " + keys + "|" + PATH + "/home/" + name + "/.ssh(/authorized_keys)?");
        promises.put("uid " + name, block.is("absent") ? "" : "\\d+");
        for (String line : block.list("keys")) {
            may("keys", "(login " + name + "|line " + keys + ") " + quote(body(line)));
            promises.put(
                    "login " + name + " " + body(line),
                    line.startsWith("from=") ? "" : line.startsWith("command=") ? "forced" : "shell");
        }
        for (String group : block.list("groups")) {
            may("groups", "member " + group + " " + name);
            promises.put("member " + group + " " + name, "/etc/group\n/etc/gshadow");
        }
        for (String field : List.of("shell", "sudo")) {
            if (block.has(field)) {
                promises.put(field + " " + name, block.text(field));
            }
        }
    }

    private void aPackage(String name) {

        may(WHOLE, "(package|automatic|held) " + name + (name.equals("s-needy") ? "|(package|automatic) s-lib" : ""));
        promises.put("package " + name, block.is("absent") ? "" : "installed");
        promises.put("automatic " + name, "");
        if (block.has("hold")) {
            promises.put("held " + name, block.is("hold") ? "true" : "");
        }
    }

    private void unit(String name) {
        String file = "/etc/systemd/system/" + name;
        for (String field : List.of("enabled", "masked", "content")) {
            may(field, "enabled " + name + "|" + PATH + "/etc/systemd/system/multi-user.target.wants/" + name);
        }
        for (String field : List.of("masked", "content")) {
            may(field, PATH + file + "|started " + name);
        }
        may("running", "(running|started) " + name);
        if (block.has("content")) {
            promises.put("content " + file, Slots.digest(block.text("content")));
        }
        if (!name.endsWith("@.service")) {
            promises.put(
                    "enabled " + name, block.is("masked") ? "masked" : block.is("enabled") ? "enabled" : "disabled|");
            promises.put("running " + name, block.is("running") ? "true" : "");
        }
    }

    private void mount(String path) {
        missingParents(path);
        may(WHOLE, "(mounted|fstab|disk) " + path + "|text /etc/fstab|" + PATH + path);
        may(WHOLE, PATH + "/etc/systemd/system/docker.service.d(/skep-mount-.*)?");
        may(WHOLE, block.text("device").equals("/dev/site/c") ? "filesystem blank" : "");
        promises.put("mounted " + path, "[^\n]*" + block.text("options") + "[^\n]*");
        promises.put("fstab " + path, "[^\n]*" + block.text("options") + "[^\n]*");
    }
}
