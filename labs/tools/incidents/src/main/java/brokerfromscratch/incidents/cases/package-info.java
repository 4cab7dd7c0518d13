/**
 * The incidents. Play them before you read on, because each class names its cause and its repairs. The texts of a class
 * {@code HotKey} are in the resource {@code HotKey.yaml}.
 */
package brokerfromscratch.incidents.cases;
