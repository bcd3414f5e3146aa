package io.skep.cli.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The facts about a host at one moment. A fact's name is an aspect and a subject, such as {@code mode /etc/motd} or
 * {@code member adm carol}. What does not exist has the value "".
 */
record HostSnapshot(SortedMap<String, String> facts) {

    /** Backups and locks of the account tools. */
    private static final Pattern IGNORED = Pattern.compile("/etc/(\\w+-|\\.pwd\\.lock)");

    String get(String fact) {
        return facts.getOrDefault(fact, "");
    }

    /** Returns the facts whose names start with a prefix. */
    SortedMap<String, String> under(String prefix) {
        return facts.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    SortedSet<String> differences(HostSnapshot other) {
        SortedSet<String> names = new TreeSet<>(facts.keySet());
        names.addAll(other.facts.keySet());
        names.removeIf(name -> get(name).equals(other.get(name)));
        return names;
    }

    /** Reads what {@code snapshot} in host.sh prints. */
    static HostSnapshot parse(String output) {
        Map<String, List<String>> sections = new HashMap<>();
        List<String> section = new ArrayList<>();
        for (String line : output.lines().toList()) {
            if (line.startsWith("== ")) {
                section = sections.computeIfAbsent(line.substring(3), _ -> new ArrayList<>());
            } else {
                section.add(line);
            }
        }
        HostSnapshot snapshot = new HostSnapshot(new TreeMap<>());
        for (String name : List.of("files", "digests", "disks", "names", "lines", "packages", "automatic")) {
            sections.getOrDefault(name, List.of()).forEach(line -> snapshot.read(name, line));
        }
        for (String unit :
                String.join("\n", sections.getOrDefault("units", List.of())).split("\n\n", -1)) {
            String name = property(unit, "Id");
            snapshot.add("enabled " + name, property(unit, "UnitFileState"));
            if (property(unit, "ActiveState").equals("active")) {
                snapshot.add("running " + name, "true");
                snapshot.add("started " + name, property(unit, "InvocationID"));
            }
        }
        snapshot.facts.keySet().removeIf(fact -> IGNORED.matcher(subject(fact)).matches());
        // An empty file has no line that would take the place of its digest.
        snapshot.facts.keySet().removeIf(fact -> fact.matches("content .*/authorized_keys"));
        return snapshot;
    }

    static String subject(String fact) {
        return fact.substring(fact.indexOf(' ') + 1);
    }

    private static String property(String unit, String name) {
        return unit.replaceFirst("(?sm).*^" + name + "=([^\n]*).*", "$1");
    }

    private void read(String section, String line) {
        String[] words = line.split(section.equals("files") ? "\t" : " ", -1);
        switch (section) {
            case "files" -> {
                add("type " + words[0], words[1]);
                add("owner " + words[0], words[2]);
                add("group " + words[0], words[3]);
                add("mode " + words[0], words[4]);
                add("content " + words[0], words[5]);
            }
            case "digests" -> add("content " + line.substring(66), words[0]);
            case "disks" -> {
                add("device " + words[1], words[0]);
                add("filesystem " + words[0], words[2]);
            }
            case "names" -> add("device " + words[0], get("device " + words[1]));
            case "lines" -> readLine(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1));
            case "packages" -> {
                add("package " + words[0], words[3].replace("not-installed", ""));
                add("held " + words[0], words[1].equals("hold") ? "true" : "");
            }
            default -> add("automatic " + line, get("package " + line).isEmpty() ? "" : "true");
        }
    }

    /** A file that many blocks edit has a fact for each entry, in place of its digest. */
    private void readLine(String file, String line) {
        facts.remove("content " + file);
        String[] fields = line.split(":", -1);
        String[] words = line.replace("\\040", "\0").split("\\s+", -1);
        switch (file) {
            case "/etc/passwd" -> {
                add("uid " + fields[0], fields[2]);
                add("account " + fields[0], fields[3] + ":" + fields[4] + ":" + fields[5]);
                add("shell " + fields[0], fields[6]);
            }
            case "/etc/shadow" -> add("password " + fields[0], fields[1]);
            case "/etc/subuid", "/etc/subgid" -> add("subids " + fields[0], line);
            case "/etc/group", "/etc/gshadow" -> {
                add("gid " + fields[0], fields[2]);
                for (String member : fields[3].split(",", -1)) {
                    add("member " + fields[0] + " " + member, member.isEmpty() ? "" : file);
                }
            }
            case "/proc/mounts" -> {
                if (words[1].startsWith("/mnt/")) {
                    String path = words[1].replace('\0', ' ');
                    add("mounted " + path, words[2] + " " + words[3]);
                    add("disk " + path, get("device " + words[0]));
                }
            }
            // A shared kernel lists this machine's swap.
            case "/proc/swaps" -> add("swap " + words[0], words[0].startsWith("/srv/") ? words[2] : "");
            case "/etc/fstab" -> {
                add("text " + file, line);
                if (words.length > 2 && !line.startsWith("#")) {
                    String path = words[words[2].equals("swap") ? 0 : 1];
                    add("fstab " + path.replace('\0', ' ').replaceFirst("(.)/$", "$1"), line);
                } else {
                    add("fstab comments", line);
                }
            }
            default -> {
                if (file.startsWith("/proc/sys/")) {
                    add("sysctl " + file.substring(10).replace('/', '.'), String.join(" ", words));
                } else {
                    add("text " + file, line);
                    String entry = file.endsWith("keys") ? Effects.body(line) : words[0].replace("#", "");
                    add("line " + file + " " + entry, line);
                }
            }
        }
    }

    void add(String fact, String value) {
        if (!value.isEmpty()) {
            facts.merge(fact, value, (first, second) -> first + "\n" + second);
        }
    }
}
