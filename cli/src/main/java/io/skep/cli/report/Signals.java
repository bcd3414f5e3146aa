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
    private final Map<String, Object> previousHandlers = new LinkedHashMap<>();

    /** Installs a handler that is called on a JVM thread for each signal. */
    public static Signals install(Runnable action) {
        Signals signals = new Signals();
        try {
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            InvocationHandler invocationHandler = (self, method, arguments) -> switch (method.getName()) {
                case "handle" -> {
                    action.run();
                    yield null;
                }
                case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                case "hashCode" -> System.identityHashCode(self);
                default -> "skep's";
            };
            Object proxy = Proxy.newProxyInstance(
                    Signals.class.getClassLoader(), new Class<?>[] {handlerType}, invocationHandler);
            for (String name : new String[] {"INT", "TERM"}) {
                signals.previousHandlers.put(name, setHandler(name, handlerType, proxy));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java runtime does not provide sun.misc.Signal; use JDK 25", e);
        }
        return signals;
    }

    @Override
    public void close() {
        try {
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            for (Map.Entry<String, Object> entry : previousHandlers.entrySet()) {
                setHandler(entry.getKey(), handlerType, entry.getValue());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java runtime does not provide sun.misc.Signal; use JDK 25", e);
        }
    }

    private static Object setHandler(String name, Class<?> handlerType, Object newHandler)
            throws ReflectiveOperationException {
        Class<?> signalType = Class.forName("sun.misc.Signal");
        Object signal = signalType.getConstructor(String.class).newInstance(name);
        return signalType.getMethod("handle", signalType, handlerType).invoke(null, signal, newHandler);
    }
}
