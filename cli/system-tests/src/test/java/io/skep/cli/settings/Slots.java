package io.skep.cli.settings;

import io.skep.plans.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What there is to manage on the host that untidy.sh prepares, with random blocks and hand edits for each thing. */
final class Slots {

    /**
     * One thing, for which a topology has at most one block.
     *
     * @param handEdits scripts, which do nothing where they do not apply
     */
    record Slot(String name, Supplier<Block> blocks, List<String> handEdits) {}

    static final List<String> USERS = List.of("carol", "dave", "eve", "ann", "ben", "docker", "olga");
    static final List<String> CONTENTS = List.of("skep one\n", "skep two\n", "skep\n".repeat(1500));

    private static final String UNIT = "[Service]\nExecStart=/bin/%s\n[Install]\nWantedBy=multi-user.target\n";

    private final Random random;
    private final List<String> keys;
    private final List<Slot> all = new ArrayList<>();

    private Slots(Random random, List<String> keys) {
        this.random = random;
        this.keys = keys;
    }

    static List<Slot> of(Random random, UntidyHost host) {
        Slots slots = new Slots(random, host.keys());
        slots.addFiles();
        slots.addAccounts();
        slots.addPackages();
        slots.addUnits();
        slots.addKernel(host.hasOwnKernel());
        return slots.all;
    }

    static String digest(String content) {
        return Digests.hex("SHA-256", content.getBytes(StandardCharsets.UTF_8));
    }

    private void addFiles() {
        String[] edits = {"[ -L '@' ] || echo hand >> '@'", "chown -h dave '@'", "[ -L '@' ] || chmod 604 '@'", "rm '@'"
        };
        for (String path : List.of(
                "/srv/site/old.conf", "/etc/site.conf", "/srv/site/new file", "/srv/site/a/b/one", "/srv/site/a/two")) {
            add(path, () -> file(path, pick("file", "file", "create_only", "absent", "download")), edits);
        }
        add("/home/dave/.config/app/rc", () -> file("/home/dave/.config/app/rc", "file"), edits);
        for (String path : List.of("/srv/site/current", "/srv/site/next")) {
            add(path, () -> file(path, pick("link", "link", "file", "absent")), "ln -sfn elsewhere @", "rm @");
        }
        add("/srv/site/any", () -> file("/srv/site/any", pick("file", "link", "directory", "download")));
        for (String path : List.of("/srv/site/data", "/srv/site/c/d")) {
            add(path, () -> file(path, "directory"), "chmod 711 @", "chown dave @", "touch @/hand", "rm @/hand");
        }
        add("/srv/site/picky.conf", () -> {
            Block file =
                    new Block("file").with("path", "/srv/site/picky.conf").with("restart", List.of("picky.service"));
            return random.nextBoolean() ? file.with("content", "bad").asFaulty() : file.with("content", pick(CONTENTS));
        });
        for (String path : List.of("/etc/lines.conf", "/srv/site/lines.conf")) {
            for (String key : List.of("Port", "Level")) {
                String lines = "/^#\\?" + key + " /";
                add(
                        path + " " + key,
                        () -> line(path, key),
                        "sed -i '" + lines + "c" + key + " hand' " + path,
                        "sed -i '" + lines + "d' " + path,
                        "sed -i '1iNote by hand' " + path);
            }
        }
        add(
                "/etc/lines.conf Extra",
                () -> new Block("line").with("path", "/etc/lines.conf").with("content", "Extra " + pick(1, 2)));
    }

    private Block file(String path, String form) {
        Block file = new Block("file").with("path", path);
        String name = pick("one", "two");
        return switch (form) {
            case "absent" -> file.with("absent", true);
            case "link" -> new Block("link").with("path", path).with("target", pick("target", "/srv/left", "nowhere"));
            case "directory" -> owned(new Block("directory").with("path", path), pick("", "0750", "2775"));
            case "download" -> {
                Block download = owned(new Block("download"), pick("", "0755"))
                        .with("path", path)
                        .with("url", "file:///srv/downloads/" + name)
                        .with("sha256", digest("skep " + name + "\n"));
                yield rarely(download, "sha256", digest("wrong"));
            }
            case "create_only" ->
                owned(file, pick("", "0600")).with("content", pick(CONTENTS)).with(form, true);
            default ->
                rarely(
                        owned(file, pick("", "0600", "0755")).with("content", pick(CONTENTS)),
                        "validate",
                        List.of("false", "%s"));
        };
    }

    private Block owned(Block block, String mode) {
        return block.with("owner", pick("", "", "carol", "root", "4321"))
                .with("group", pick("", "", "legacy"))
                .with("mode", mode);
    }

    private Block line(String path, String key) {
        Block line = new Block("line").with("path", path).with("match", "^#?" + key + " ");
        if (random.nextInt(4) == 0) {
            return line.with("absent", true);
        }
        line = line.with("content", key + " " + pick(1, 2, 80));
        if (path.startsWith("/etc")) {
            line = key.equals("Port") ? line.with("before", "^End") : line.with("after", "^Start");
        }
        return rarely(line, "validate", List.of("false", "%s"));
    }

    private void addAccounts() {
        for (String name : USERS) {
            add(
                    name,
                    () -> user(name),
                    "usermod -s /bin/dash @",
                    "gpasswd -a @ adm",
                    "gpasswd -d @ legacy",
                    "install -o @ /dev/null /srv/left/@",
                    "id @ && f=/home/@/.ssh/authorized_keys && [ -f $f ] && ! grep -F '%s' $f && echo '%1$s hand' >> $f"
                            .formatted(keys.get(2)),
                    "id @ && sed -i '\\,%s,d' /home/@/.ssh/authorized_keys".formatted(keys.get(0)));
        }
        add("group team", () -> new Block("group").with("name", "team").with("system", pick("", true)));
        add("group fixed", () -> new Block("group").with("name", "fixed").with("gid", 950), "groupdel fixed");
        add("group legacy", () -> new Block("group").with("name", "legacy").with("gid", pick("", 900)));
    }

    private Block user(String name) {
        Block user = new Block("user").with("name", name);
        if (List.of("eve", "ben").contains(name) && random.nextInt(3) == 0) {
            return user.with("absent", true);
        }
        List<String> lines = some(keys).stream()
                .map(key ->
                        pick("", "", "command=\"echo forced\" ", "from=\"192.0.2.1\" ") + key + pick("", " comment"))
                .toList();
        return user.with("keys", lines)
                .with("groups", some(List.of("adm", "legacy", "users")))
                .with("sudo", pick("", true))
                .with("shell", pick("", "", "/bin/sh", "/bin/bash"));
    }

    private void addPackages() {
        for (List<String> pool : List.of(List.of("s-plain", "s-old", "s-held"), List.of("s-needy", "s-auto"))) {
            String first = pool.getFirst();
            add(
                    "package " + first,
                    () -> {
                        List<String> names = Stream.concat(Stream.of(pick(pool)), some(pool).stream())
                                .distinct()
                                .toList();
                        Block block = new Block("package").with("names", names);
                        if (!first.equals("s-plain")) {
                            return rarely(block, "names", List.of(pick("s-virtual", "s-unknown")));
                        }
                        return pick(
                                block,
                                block.with("hold", true),
                                block.with("hold", false),
                                names.contains("s-held") ? block : block.with("absent", true));
                    },
                    "apt-get -qq install " + first,
                    "apt-get -qq remove " + first,
                    "apt-mark " + (first.equals("s-plain") ? "unhold s-held" : "auto s-auto"));
        }
    }

    private void addUnits() {
        String[] edits = {"systemctl stop @", "systemctl start @", "systemctl enable @", "systemctl disable @"};
        add("legacy.service", () -> pick(unit("legacy.service"), withContent(unit("legacy.service"))), edits);
        for (String name : List.of("vendor.service", "daemon.service")) {
            add(
                    name,
                    () -> pick(
                            unit(name).with("masked", pick("", false)),
                            withContent(unit(name)),
                            off(name).with("masked", true)),
                    edits);
        }
        add("worker@one.service", () -> unit("worker@one.service"), edits);
        add("ghost.service", () -> off("ghost.service").with("masked", pick("", true)));
        add("spare@.service", () -> off("spare@.service").with("content", UNIT.formatted("sleep " + pick(8888, 9999))));
        add(
                "nap.service",
                () -> pick(
                        withContent(unit("nap.service")),
                        new Block("file")
                                .with("path", "/etc/systemd/system/nap.service")
                                .with("content", UNIT.formatted("sleep 9999"))));
    }

    private Block unit(String name) {
        return new Block("unit")
                .with("name", name)
                .with("enabled", random.nextBoolean())
                .with("running", random.nextBoolean());
    }

    private static Block off(String name) {
        return new Block("unit").with("name", name).with("enabled", false).with("running", false);
    }

    private Block withContent(Block unit) {
        Block working = unit.with("content", UNIT.formatted("sleep " + pick(8888, 9999)));
        return unit.is("running") ? rarely(working, "content", UNIT.formatted("false")) : working;
    }

    private void addKernel(boolean own) {
        add(
                "sysctl tcp",
                () -> {
                    Map<String, String> values = new TreeMap<>(Map.of("net.ipv4.tcp_fin_timeout", pick("30", "45")));
                    values.put("net.ipv4.tcp_keepalive_time", pick("600", "700"));
                    values.put("net.ipv4.ip_local_port_range", pick("20000 50000", "30000 60000"));
                    values.remove(pick(List.copyOf(values.keySet())));
                    Block block = new Block("sysctl").with("values", values);
                    return rarely(
                            block,
                            "values",
                            new TreeMap<>(
                                    Map.of("net.ipv4.tcp_fin_timeout", "31", "net.ipv4.tcp_keepalive_time", "x")));
                },
                "sysctl net.ipv4.tcp_fin_timeout=50",
                "sysctl net.ipv4.tcp_keepalive_time=800");
        for (String path : List.of("/mnt/scratch", "/mnt/idle", "/mnt/with space", "/mnt/new/place")) {
            add(
                    path,
                    () -> rarely(
                            mount(path, "tmpfs", pick("size=1024k", "size=2048k"))
                                    .with("type", "tmpfs"),
                            "options",
                            "nonsense"),
                    "umount '@'",
                    "echo '# A note' >> /etc/fstab");
        }
        // On a shared kernel, these would change this machine.
        if (own) {
            add(
                    "sysctl vm",
                    () -> new Block("sysctl").with("values", Map.of("vm.swappiness", pick("1", "10"))),
                    "sysctl vm.swappiness=5");
            add(
                    "/mnt/disk",
                    () -> mount(
                            "/mnt/disk", pick("/dev/site/a", "/dev/site/a", "/dev/site/b"), pick("noatime", "nodev")),
                    "swap_names",
                    "swap_names; umount @");
            add(
                    "/mnt/fresh",
                    () -> rarely(
                            mount("/mnt/fresh", "/dev/site/c", pick("noatime", "nodev"))
                                    .with("format", true),
                            "device",
                            "/dev/site/d"),
                    "umount @");
            add(
                    "/srv/new.swap",
                    () -> new Block("swap").with("path", "/srv/new.swap").with("size", pick("2m", "3m")),
                    "swapoff @");
            add(
                    "/srv/old.swap",
                    () -> new Block("swap").with("path", "/srv/old.swap").with("size", "2m"),
                    "swapoff @",
                    "swapon @");
        }
    }

    private static Block mount(String path, String device, String options) {
        return new Block("mount").with("path", path).with("device", device).with("options", options);
    }

    /** In a hand edit, "@" stands for the slot's name. */
    private void add(String name, Supplier<Block> blocks, String... handEdits) {
        all.add(new Slot(
                name,
                blocks,
                Stream.of(handEdits).map(edit -> edit.replace("@", name)).toList()));
    }

    private Block rarely(Block block, String field, Object mistake) {
        return random.nextInt(10) == 0 ? block.with(field, mistake).asFaulty() : block;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<String> some(List<String> choices) {
        return choices.stream().filter(_ -> random.nextInt(5) < 2).toList();
    }
}
