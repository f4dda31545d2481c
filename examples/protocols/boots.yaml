scenario: boots
protocol: ./boots.js
expect: { sometimes: [started] }
