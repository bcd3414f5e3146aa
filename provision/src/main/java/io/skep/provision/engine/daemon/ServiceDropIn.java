package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The environment of the engine's service, as a drop-in file of its own that is skep's alone. Quoting: systemd.exec(5), {@code Environment=},
 * and systemd.syntax(7).
 */
public final class ServiceDropIn {

    private static final String LIST = "no_proxy";

    /** The variable of each attribute of the block {@code proxy}. */
    public static final SortedMap<String, String> PROXIES = Collections.unmodifiableSortedMap(
            new TreeMap<>(Map.of("http", "HTTP_PROXY", "https", "HTTPS_PROXY", LIST, "NO_PROXY")));

    /** What is reached without a proxy where nothing is written of it: the host itself, and private networks, in which other nodes are. */
    public static final Value NEAR =
            Values.texts(List.of("localhost", "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"));

    private static final String HEAD = "# Written by skep; changes made here are lost.\n[Service]\n";
    private static final Pattern LINE = Pattern.compile("Environment=\"([A-Za-z_][A-Za-z0-9_]*)=(.*)\"");

    private ServiceDropIn() {}

    /** The block {@code proxy} with what is reached without one, where it names a proxy and says nothing of that. */
    public static Entries withNear(Entries proxy) {
        boolean proxied = !(proxy.get("http") instanceof Value.Nothing && proxy.get("https") instanceof Value.Nothing);
        return proxied && proxy.get(LIST) instanceof Value.Nothing ? proxy.with(LIST, NEAR) : proxy;
    }

    /** The variables that a spec whose values are all known asks for, proxies among them. */
    static SortedMap<String, String> variables(Entries spec) {
        TreeMap<String, String> variables = new TreeMap<>(Values.textMapOf(spec, "environment"));
        Entries proxy = Values.entriesOf(spec, "proxy");
        PROXIES.forEach((name, variable) -> {
            List<String> several = Values.textsOf(proxy, name);
            Values.textOf(proxy, name)
                    .or(() -> several.isEmpty() ? Optional.empty() : Optional.of(String.join(",", several)))
                    .ifPresent(text -> variables.put(variable, text));
        });
        return variables;
    }

    /** The file for a spec whose values are all known; empty where none is needed. */
    static String of(Entries spec) {
        SortedMap<String, String> variables = variables(spec);
        if (variables.isEmpty()) {
            return "";
        }
        return variables.entrySet().stream()
                .map(variable -> "Environment=\"" + variable.getKey() + "=" + escaped(variable.getValue()) + "\"\n")
                .collect(Collectors.joining("", HEAD, ""));
    }

    /** What a file says, this one or that of {@link ServiceExports}, named as in a spec. {@code plain} are the variables that are no proxy whatever their name. */
    public static Entries seen(String file, Set<String> plain) {
        TreeMap<String, String> environment = new TreeMap<>(ServiceExports.read(file));
        TreeMap<String, Value> proxy = new TreeMap<>();
        file.lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line.strip());
            if (matcher.matches()) {
                environment.put(matcher.group(1), unescaped(matcher.group(2)));
            }
        });
        PROXIES.forEach((name, variable) -> {
            if (environment.containsKey(variable) && !plain.contains(variable)) {
                String text = environment.getOrDefault(variable, "");
                proxy.put(name, name.equals(LIST) ? Values.texts(List.of(text.split(","))) : Values.text(text));
                environment.remove(variable);
            }
        });
        TreeMap<String, Value> seen = new TreeMap<>();
        if (!environment.isEmpty()) {
            seen.put("environment", Values.textEntries(environment));
        }
        if (!proxy.isEmpty()) {
            seen.put("proxy", new Entries(proxy));
        }
        return new Entries(seen);
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("%", "%%");
    }

    private static String unescaped(String text) {
        StringBuilder plain = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char letter = text.charAt(index);
            boolean pair = (letter == '\\' || letter == '%') && index + 1 < text.length();
            if (pair) {
                index++;
                plain.append(letter == '\\' && text.charAt(index) == 'n' ? '\n' : text.charAt(index));
            } else {
                plain.append(letter);
            }
        }
        return plain.toString();
    }
}
