<?xml version="1.0" encoding="utf-8"?>
<resources>
	<color name="brand">#0b5a8f</color>
</resources>
