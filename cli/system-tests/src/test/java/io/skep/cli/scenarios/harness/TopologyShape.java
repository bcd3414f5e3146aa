package io.skep.cli.scenarios.harness;

import io.skep.cli.scenarios.random.DeadEngineScenarios;
import io.skep.cli.scenarios.random.ExposureScenarios;
import io.skep.cli.scenarios.random.ProtectionScenarios;
import io.skep.cli.scenarios.random.ProviderScenarios;
import io.skep.cli.scenarios.random.ResticScenarios;
import io.skep.cli.scenarios.random.SettingScenarios;
import io.skep.plans.core.apply.TopologyValueResolver;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.ProviderFunctions;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.variables.EnvFileSecrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A compact description of a small topology: hosts with their roles, services with their replica counts, and settings.
 * It can be rendered in a short form, such as {@code alpha=manager +web=3 :version=28.5}, or as HCL.
 */
public record TopologyShape(
        SortedMap<String, String> hosts, SortedMap<String, String> services, SortedMap<String, String> settings) {

    public static final String TOPOLOGY = "shop";

    /** What the value of the secret starts with. The setting {@code token} is the rest. */
    public static final String SECRET_PREFIX = "hunter2-is-the-password-";

    /** The environment in which a shape with a secret is read. */
    public static final Map<String, String> ENVIRONMENT =
            Map.of("SKEP_VAR_password", SECRET_PREFIX, "SHAPE", SECRET_PREFIX + "round");

    /** Computes the values of a shape that are not known when it is read. */
    public static final ValueResolver RESOLVER = new TopologyValueResolver(
            Path.of("/simulated"),
            ENVIRONMENT,
            ProviderFunctions.NONE,
            List.of(new EnvFileSecrets(Path.of("/simulated"))),
            () -> new TreeMap<>(Map.of("password", Values.text(SECRET_PREFIX))));

    public static final List<String> NAMES = List.of("alpha", "bravo", "charlie", "delta", "echo", "foxtrot");
    private static final List<String> VERSIONS = List.of("27.5", "28.5", "29.0");

    public static TopologyShape random(SplittableRandom random) {
        TopologyShape shape = empty();
        shape.settings.put("version", "27.5");
        int managers = random.nextInt(10) < 3 ? 3 : random.nextInt(10) < 8 ? 1 : 0;
        for (int index = 0; index < managers; index++) {
            shape.hosts.put(NAMES.get(index), "manager");
        }
        for (int index = managers; index < managers + 1 + random.nextInt(2); index++) {
            shape.hosts.put(NAMES.get(index), managers > 0 ? "worker" : random.nextBoolean() ? "engine" : "bare");
        }
        if (random.nextBoolean()) {
            shape.services.put("web", Integer.toString(1 + random.nextInt(3)));
        }
        return shape;
    }

    /** Returns this shape with a random change that a user might make next. */
    public TopologyShape mutate(SplittableRandom random) {
        TopologyShape next = new TopologyShape(new TreeMap<>(hosts), new TreeMap<>(services), new TreeMap<>(settings));
        String name = NAMES.get(random.nextInt(NAMES.size()));
        String service = random.nextBoolean() ? "web" : "every";
        switch (random.nextInt(8)) {
            case 0 -> next.hosts.merge(name, managerCount() > 0 ? "worker" : "bare", (old, added) -> old);
            case 1 -> next.hosts.remove(name);
            case 2 -> next.hosts.computeIfPresent(name, (_, role) -> role.equals("worker") ? "manager" : role);
            case 3 -> next.hosts.computeIfPresent(name, (_, role) -> role.equals("manager") ? "worker" : role);
            case 4 -> next.settings.put("version", VERSIONS.get(random.nextInt(VERSIONS.size())));
            case 5 -> next.settings.put("size", random.nextBoolean() ? "small" : "large");
            case 6 ->
                next.services.put(
                        service, service.equals("every") ? "global" : Integer.toString(1 + random.nextInt(4)));
            default -> next.services.remove(service);
        }
        next.avoidTwoManagers();
        return next.managerCount() == 0 && managerCount() > 0 ? this : next;
    }

    /** Avoids having exactly two managers, because their engines cannot be changed without losing quorum. */
    private void avoidTwoManagers() {
        if (managerCount() == 2) {
            boolean promote = hosts.containsValue("worker");
            String hostName = hosts.entrySet().stream()
                    .filter(each -> each.getValue().equals(promote ? "worker" : "manager"))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElseThrow();
            hosts.put(hostName, promote ? "manager" : "worker");
        }
    }

    /** Returns a copy with the given setting added or replaced, or removed if the value is empty. */
    public TopologyShape with(String name, String value) {
        TreeMap<String, String> newSettings = new TreeMap<>(settings);
        newSettings.put(name, value);
        newSettings.values().removeIf(String::isEmpty);
        return new TopologyShape(hosts, services, newSettings);
    }

    /** Returns a copy in which a service has the given number of replicas, or is {@code global}. */
    public TopologyShape withService(String name, String size) {
        TreeMap<String, String> newServices = new TreeMap<>(services);
        newServices.put(name, size);
        return new TopologyShape(hosts, newServices, settings);
    }

    /** Returns a copy with the entries of an edit. An entry with an empty value, such as {@code delta=}, removes its key. */
    TopologyShape edited(TopologyShape edit) {
        return new TopologyShape(
                merged(hosts, edit.hosts), merged(services, edit.services), merged(settings, edit.settings));
    }

    private static SortedMap<String, String> merged(Map<String, String> entries, Map<String, String> edits) {
        SortedMap<String, String> merged = new TreeMap<>(entries);
        merged.putAll(edits);
        merged.values().removeIf(String::isEmpty);
        return merged;
    }

    /** Returns a copy without the settings that stand for the options of one run. */
    public TopologyShape withoutOptions() {
        return edited(parse(":target= :exclude= :replace= :lost= :destroy= :accept= :aim="));
    }

    /** Returns the label of a service or a volume. The setting {@code label-data=2} renames {@code data} to {@code data_2}. */
    String label(String key) {
        return key + render("_%s", "label-" + key);
    }

    /** Returns the key of the service or the volume with a {@link #label}. */
    public static String keyOf(String label) {
        return label.replaceFirst("_\\d+$", "");
    }

    /** Returns a shape without hosts, services or settings. */
    public static TopologyShape empty() {
        return new TopologyShape(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** Returns a copy with a host that is a {@code manager} or a {@code worker}. */
    public TopologyShape withHost(String name, String role) {
        TreeMap<String, String> newHosts = new TreeMap<>(hosts);
        newHosts.put(name, role);
        return new TopologyShape(newHosts, services, settings);
    }

    /** Returns a copy in which a service runs another tag of its image. */
    public TopologyShape withImageTag(String service, String tag) {
        return with("tag-" + service, tag);
    }

    /** Returns a copy in which a service mounts a volume. */
    public TopologyShape withMount(String service, String volume) {
        return with("volume-" + service, volume);
    }

    /** Returns a copy that declares a volume on a host. */
    public TopologyShape withVolumeOn(String volume, String host) {
        return with("holder-" + volume, host);
    }

    /** Returns a copy in which every declared volume has a backup. */
    public TopologyShape withBackups() {
        return with("backup", "1");
    }

    /** Returns a copy in which a host's node has the label {@code tier}. */
    public TopologyShape withTierLabel(String host, String tier) {
        return with("tier-" + host, tier);
    }

    /** Returns a copy that is applied with {@code -exclude}. */
    public TopologyShape excluding(String address) {
        return with("exclude", address);
    }

    /** Returns a copy that is applied with {@code -lost}. */
    public TopologyShape declaringLost(String host) {
        return with("lost", host);
    }

    /** Returns a setting, or an empty string if it is not set. */
    public String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    /** Returns the key of the setting that has a host's image: its own if there is one, or else its role's. */
    public String imageKey(String host) {
        return "image-" + (settings.containsKey("image-" + host) ? host : hosts.get(host));
    }

    /** Returns the host of each declared volume, from settings such as {@code holder-data=alpha}. */
    public SortedMap<String, String> volumes() {
        SortedMap<String, String> volumes = new TreeMap<>();
        settings.subMap("holder-", "holder.").forEach((key, host) -> volumes.put(key.split("-", 2)[1], host));
        return volumes;
    }

    /** Returns the names of the volumes that a service mounts, or the path of its bind mount. */
    public List<String> mounts(String service) {
        return list("volume-" + service);
    }

    /** Returns the values of a setting that separates them with commas. */
    public List<String> list(String key) {
        return settings.containsKey(key) ? List.of(setting(key).split(",")) : List.of();
    }

    /** Returns the options that the settings {@code target}, {@code exclude}, {@code replace}, {@code lost} and {@code destroy} stand for. */
    public PlanOptions planOptions() {
        return new PlanOptions(
                list("target"),
                list("exclude"),
                list("replace"),
                settings.containsKey("destroy") ? PlanOptions.Mode.DESTROY : PlanOptions.Mode.NORMAL,
                false,
                true,
                false,
                list("lost").stream().map(host -> Address.of("host", host)).toList());
    }

    /** Returns the number of managers. */
    public long managerCount() {
        return hosts.values().stream().filter("manager"::equals).count();
    }

    @Override
    public String toString() {
        return formatEntries(hosts, "") + formatEntries(services, "+") + formatEntries(settings, ":");
    }

    private static String formatEntries(Map<String, String> map, String prefix) {
        return map.entrySet().stream()
                .map(each -> prefix + each.getKey() + "=" + each.getValue() + " ")
                .collect(Collectors.joining());
    }

    /** Parses the format of {@link #toString}. */
    public static TopologyShape parse(String text) {
        TopologyShape shape = empty();
        for (String entry : text.isBlank() ? new String[0] : text.strip().split(" +")) {
            String[] keyAndValue = entry.split("=", 2);
            switch (entry.charAt(0)) {
                case '+' -> shape.services.put(keyAndValue[0].substring(1), keyAndValue[1]);
                case ':' -> shape.settings.put(keyAndValue[0].substring(1), keyAndValue[1]);
                default -> shape.hosts.put(keyAndValue[0], keyAndValue[1]);
            }
        }
        return shape;
    }

    /** The parts of a topology's text that depend on where it runs. The defaults are those of the simulated fleet. */
    public interface Platform {
        default String header() {
            return "skep { name = \"" + TOPOLOGY + "\" }\n";
        }

        /** Returns a host's driver block. The image is empty if the shape sets none. */
        default String driver(String host, String image) {
            return "driver \"simulated\" {%s}".formatted(image.isEmpty() ? "" : " image = \"" + image + "\" ");
        }

        /** Returns the engine's source and options, given the shape's version and options. */
        default String engine(String version, String options) {
            return "  version = \"%s\"\n%s"
                    .formatted(version, options.isEmpty() ? "" : "  options = { " + options + " }\n");
        }

        /** Returns further lines for a service's block. */
        default List<String> service(String name) {
            return List.of();
        }

        /** Returns further lines for each service's {@code update} block. */
        default List<String> update() {
            return List.of();
        }
    }

    public String toHcl() {
        return toHcl(new Platform() {});
    }

    public String toHcl(Platform platform) {
        StringBuilder text = new StringBuilder(platform.header());
        String authority = settings.getOrDefault("tls", "");
        text.append("engine \"all\" {\n%s  labels = { size = \"%s\" }\n%s}\n"
                .formatted(
                        platform.engine(settings.getOrDefault("version", "28.5"), render("mtu = %s", "engine_mtu")),
                        settings.getOrDefault("size", "none"),
                        (authority.isEmpty() ? "" : "  tls { listen = \"0.0.0.0\" }\n")
                                + render("  prune { unused_for = \"%s0h\" }\n", "prune")));
        if (!authority.isEmpty()) {
            text.append("tls {\n  overlap = \"1h\"\n  rotate { ca = %s }\n%s}\n"
                    .formatted(authority, render("  clients = [\"%s\"]\n", "client")));
        }
        text.append(render("ssh { rotate { key = %s } }\n", "ssh"));
        hosts.forEach((name, role) -> {
            text.append("host \"%s\" {\n  %s\n".formatted(name, platform.driver(name, setting(imageKey(name)))));
            if (!role.equals("bare")) {
                text.append("  engine { profile = engine.all %s}\n"
                        .formatted(render(" labels = { disk = \"%s\" } ", "disk-" + name)));
            }
            if (role.equals("manager") || role.equals("worker")) {
                text.append("  swarm { role = \"%s\" %s}\n"
                        .formatted(
                                role,
                                renderSetting("data_path_addr", "data_path-" + role)
                                        + ExposureScenarios.renderAddress(this, name)
                                        + renderSetting("availability", "availability-" + name)
                                        + render(" labels = { tier = \"%s\" } ", "tier-" + name)));
            }
            text.append("}\n");
        });
        text.append(render(SettingScenarios.EVERY_KIND, "host_settings"))
                .append(render(SettingScenarios.WIREGUARD, "wireguard"))
                .append(render(SettingScenarios.RESTARTING, "restarting_file"))
                .append(render(SettingScenarios.REBOOTING, "rebooting_file"));
        text.append(ProviderScenarios.render(this)).append(ProtectionScenarios.render(this));
        if (managerCount() > 0) {
            text.append("swarm {\n");
            for (String key : List.of("autolock", "task_history_limit")) {
                if (settings.containsKey(key)) {
                    text.append("  %s = %s\n".formatted(key, settings.get(key)));
                }
            }
            if (settings.containsKey("batch")) {
                text.append("  upgrade { batch = %s %s}\n"
                        .formatted(setting("batch"), render(" canary = [\"%s\"] ", "canary")));
            }
            text.append(render("  rotate { ca = %s }\n", "swarm_ca"));
            text.append("}\nnetwork \"front\" {\n  driver = \"overlay\"\n");
            for (String key : List.of("mtu", "subnet")) {
                if (settings.containsKey(key)) {
                    text.append("  %s = \"%s\"\n".formatted(key, settings.get(key)));
                }
            }
            text.append("}\n");
            if (settings.containsKey("page")) {
                text.append("config \"page\" { value = \"%s\" }\n".formatted(settings.get("page")));
            }
            if (settings.containsKey("mounted")) {
                text.append(MountedFileStacks.block(setting("mounted")));
            }
            if (settings.containsKey("token") || settings.containsKey("backup")) {
                text.append("variable \"password\" { sensitive = true }\n");
            }
            text.append(render("secret \"token\" { value = \"${var.password}%s\" }\n", "token"));
            text.append(render(SettingScenarios.SCHEDULED, "schedule"));
            String backup = render(
                    "backup { repository = \"s3:https://backups.example/%s\"  password = var.password "
                            + render("stop = %s ", "backup_stop")
                            + "}\naccept_warnings = { separate-volume-backups = \"independent\" }\n",
                    "backup");
            text.append(ResticScenarios.render(this));
            text.append(render(DeadEngineScenarios.BUILT_IMAGE, "release"));
            volumes()
                    .forEach((name, host) ->
                            text.append("volume \"%s\" {\nhost = host.%s\n%s}\n".formatted(label(name), host, backup)));
            text.append(DataStack.render(this));
            services.forEach((name, size) -> text.append(renderService(name, size, platform)));
        }
        return text.toString();
    }

    private String renderSetting(String attribute, String key) {
        return render(" " + attribute + " = \"%s\" ", key);
    }

    /** Returns the template with the value of a setting in it, or nothing if it is not set. */
    private String render(String template, String key) {
        return settings.containsKey(key) ? template.replace("%s", setting(key)) : "";
    }

    /** The setting {@code source} chooses how a declared volume's name is written. */
    private String renderSource(String source) {
        String form = switch (volumes().containsKey(source) ? setting("source") : "") {
            case "reference" -> "volume.%s.name";
            case "coalesce" -> "coalesce(null, volume.%s.name)";
            case "template" -> "lower(\"${upper(volume.%s.name)}\")";
            case "try" -> "try([volume.%s][0].name, \"other\")";
            default -> "\"%s\"";
        };
        return form.formatted(label(source));
    }

    private String renderImage(String service) {
        boolean isBuilt = service.equals("web") && settings.containsKey("release");
        return isBuilt ? "image.app.name" : "\"img:" + settings.getOrDefault("tag-" + service, "1") + "\"";
    }

    private String renderService(String name, String size, Platform platform) {
        List<String> lines = new ArrayList<>(List.of("image = " + renderImage(name), "networks = [network.front]"));
        lines.add(render("stop_grace_period = \"%s\"", "grace"));
        lines.add(render("keep_image = %s", "keep_image"));
        lines.add(render("constraints = [\"%s\"]", "where-" + name));
        for (String source : mounts(name)) {
            lines.add("mount { type = \"%s\"  source = %s  target = \"/%s\" }"
                    .formatted(
                            source.startsWith("/") ? "bind" : "volume",
                            renderSource(source),
                            source.equals(mounts(name).getFirst()) ? "data" : source + "2"));
        }
        lines.add(render("port { target = 80  published = %s  mode = \"host\" }", "port-" + name));
        lines.add(render("resources {\n reservations { memory = \"%s\" }\n}", "memory-" + name));
        lines.add(size.equals("global") ? "" : render("max_per_node = %s", "max-" + name));
        lines.removeIf(String::isEmpty);
        lines.add(size.equals("global") ? "mode = \"global\"" : "replicas = " + size);
        lines.addAll(platform.service(name));
        List<String> update = new ArrayList<>(platform.update());
        String order = settings.getOrDefault("order-" + name, setting("order"));
        if (!order.isEmpty() && !size.equals("global")) {
            update.add("order = \"%s\"".formatted(order));
        }
        if (!update.isEmpty()) {
            lines.add("update {\n    %s\n  }".formatted(String.join("\n    ", update)));
        }
        if (settings.containsKey("token")) {
            lines.add("secret { source = secret.token }");
        }
        if (settings.containsKey("restart")) {
            lines.add("restart { condition = \"%s\" }".formatted(settings.get("restart")));
        }
        if (settings.containsKey("page")) {
            lines.add("config { source = config.page }");
        }
        return "service \"%s\" {\n  %s\n}\n".formatted(label(name), String.join("\n  ", lines));
    }
}
