package io.skep.cli.report;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Runs a handler on Ctrl-C and SIGTERM instead of exiting the JVM, until it is closed.
 *
 * <p>The only public API for this is {@code sun.misc.Signal}. It is called through reflection because any direct
 * reference causes a compiler warning.
 */
public final class Signals implements AutoCloseable {
    private final Map<String, Object> before = new LinkedHashMap<>();

    /** Installs a handler that is called on a JVM thread for each signal. */
    public static Signals during(Runnable act) {
        Signals signals = new Signals();
        try {
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            InvocationHandler calls = (self, method, arguments) -> switch (method.getName()) {
                case "handle" -> {
                    act.run();
                    yield null;
                }
                case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                case "hashCode" -> System.identityHashCode(self);
                default -> "skep's";
            };
            Object ours = Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handler}, calls);
            for (String name : new String[] {"INT", "TERM"}) {
                signals.before.put(name, set(name, handler, ours));
            }
        } catch (ReflectiveOperationException absent) {
            throw new IllegalStateException("this Java runtime does not provide sun.misc.Signal; use JDK 25", absent);
        }
        return signals;
    }

    @Override
    public void close() {
        try {
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            for (Map.Entry<String, Object> each : before.entrySet()) {
                set(each.getKey(), handler, each.getValue());
            }
        } catch (ReflectiveOperationException absent) {
            throw new IllegalStateException("this Java runtime does not provide sun.misc.Signal; use JDK 25", absent);
        }
    }

    private static Object set(String name, Class<?> handler, Object value) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Object one = signal.getConstructor(String.class).newInstance(name);
        return signal.getMethod("handle", signal, handler).invoke(null, one, value);
    }
}
