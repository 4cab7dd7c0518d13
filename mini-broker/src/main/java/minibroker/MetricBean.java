package minibroker;

import java.util.Map;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;
import minibroker.metrics.Metrics;

/**
 * One metric as JMX wants it: attributes that can only be read, and no operations.
 *
 * @param current returns the attributes, on the thread of the reader
 * @param first   the attributes when the metric appeared; their names and types do not change
 */
record MetricBean(Supplier<Map<String, Number>> current, Map<String, Number> first) implements DynamicMBean {
    @Override
    public MBeanInfo getMBeanInfo() {
        var attributes = first.entrySet().stream().map(each -> new MBeanAttributeInfo(each.getKey(),
                shown(each.getValue()).getClass().getName(), each.getKey(), true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(MetricBean.class.getName(), "A metric of mini-broker", attributes, null, null, null);
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        if (!first.containsKey(name)) {
            throw new AttributeNotFoundException(name + " is none of " + first.keySet());
        }
        return shown(current.get().get(name));
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        var values = current.get();
        var found = new AttributeList();
        for (var name : names) {
            if (values.containsKey(name)) {
                found.add(new Attribute(name, shown(values.get(name))));
            }
        }
        return found;
    }

    private static Object shown(Number value) {
        return value instanceof Metrics.State ? value.toString() : value;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be written");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(operation));
    }
}
