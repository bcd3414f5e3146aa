package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Renders and parses the systemd drop-in that holds the environment of the engine's service. skep owns the whole file.
 * Quoting follows {@code Environment=} in systemd.exec(5), and systemd.syntax(7).
 */
public final class ServiceDropIn {

    private static final String NO_PROXY = "no_proxy";

    /** Maps each attribute of the {@code proxy} block to its environment variable. */
    public static final SortedMap<String, String> PROXY_VARIABLES = Collections.unmodifiableSortedMap(
            new TreeMap<>(Map.of("http", "HTTP_PROXY", "https", "HTTPS_PROXY", NO_PROXY, "NO_PROXY")));

    /** The default {@code no_proxy}: the host itself and the private networks, where the other nodes are. */
    public static final Value DEFAULT_NO_PROXY =
            Values.texts(List.of("localhost", "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"));

    private static final String HEADER = "# Written by skep; changes made here are lost.\n[Service]\n";
    private static final Pattern LINE = Pattern.compile("Environment=\"([A-Za-z_][A-Za-z0-9_]*)=(.*)\"");

    private ServiceDropIn() {}

    /**
     * Returns the {@code proxy} block with the default {@code no_proxy} added, if it sets a proxy but no {@code
     * no_proxy}.
     */
    public static Entries withDefaultNoProxy(Entries proxy) {
        boolean hasProxy = !(proxy.get("http") instanceof Value.Nothing && proxy.get("https") instanceof Value.Nothing);
        return hasProxy && proxy.get(NO_PROXY) instanceof Value.Nothing
                ? proxy.with(NO_PROXY, DEFAULT_NO_PROXY)
                : proxy;
    }

    /** Returns the environment variables of a fully resolved spec, including the proxy variables. */
    static SortedMap<String, String> variables(EngineSpec spec) {
        TreeMap<String, String> variables = new TreeMap<>(spec.variables().known());
        EngineSpec.Proxy proxy = spec.proxy();
        proxy.http().known().ifPresent(url -> variables.put("HTTP_PROXY", url));
        proxy.https().known().ifPresent(url -> variables.put("HTTPS_PROXY", url));
        if (!proxy.noProxy().known().isEmpty()) {
            variables.put("NO_PROXY", String.join(",", proxy.noProxy().known()));
        }
        return variables;
    }

    /** Returns the file's content for a fully resolved spec, or an empty string if no file is needed. */
    static String render(EngineSpec spec) {
        SortedMap<String, String> variables = variables(spec);
        if (variables.isEmpty()) {
            return "";
        }
        return variables.entrySet().stream()
                .map(variable -> "Environment=\"" + variable.getKey() + "=" + escape(variable.getValue()) + "\"\n")
                .collect(Collectors.joining("", HEADER, ""));
    }

    /**
     * Parses a drop-in, or the file of exports that a host without systemd has, into spec attributes.
     *
     * @param environmentNames the variables to report under {@code environment} even if they have the name of a proxy variable
     */
    public static Entries parse(String file, Set<String> environmentNames) {
        TreeMap<String, String> environment = new TreeMap<>(EnvironmentFile.parseExports(file));
        TreeMap<String, Value> proxy = new TreeMap<>();
        file.lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line.strip());
            if (matcher.matches()) {
                environment.put(matcher.group(1), unescape(matcher.group(2)));
            }
        });
        PROXY_VARIABLES.forEach((name, variable) -> {
            if (environment.containsKey(variable) && !environmentNames.contains(variable)) {
                String text = environment.getOrDefault(variable, "");
                proxy.put(name, name.equals(NO_PROXY) ? Values.texts(List.of(text.split(","))) : Values.text(text));
                environment.remove(variable);
            }
        });
        TreeMap<String, Value> observed = new TreeMap<>();
        if (!environment.isEmpty()) {
            observed.put("environment", Values.textEntries(environment));
        }
        if (!proxy.isEmpty()) {
            observed.put("proxy", new Entries(proxy));
        }
        return new Entries(observed);
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("%", "%%");
    }

    private static String unescape(String text) {
        StringBuilder result = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            boolean isEscape = (character == '\\' || character == '%') && index + 1 < text.length();
            if (isEscape) {
                index++;
                result.append(character == '\\' && text.charAt(index) == 'n' ? '\n' : text.charAt(index));
            } else {
                result.append(character);
            }
        }
        return result.toString();
    }
}
